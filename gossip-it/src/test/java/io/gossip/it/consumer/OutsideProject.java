package io.gossip.it.consumer;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A user's project outside the checkout, with a local repository of its own into which this build is installed. It uses the {@code mvn} on
 * the path if there is one, because the default plugins of an older Maven run no test and report success.
 */
final class OutsideProject {
    /** Offers the local repository of this build as a remote one. */
    private static final String SETTINGS = """
            <settings>
              <profiles>
                <profile>
                  <id>downloaded</id>
                  <activation><activeByDefault>true</activeByDefault></activation>
                  <repositories><repository>REPOSITORY</repository></repositories>
                  <pluginRepositories><pluginRepository>REPOSITORY</pluginRepository></pluginRepositories>
                </profile>
              </profiles>
            </settings>
            """;

    private final Path folder;

    OutsideProject(final Path folder) throws IOException {
        this.folder = folder;
        // Marks the root of a build, in case the temporary folder lies within another one.
        Files.createDirectories(folder.resolve(".mvn"));
        try (Stream<Path> files = Files.walk(ConsumerBuild.REPOSITORY.resolve("io/gossip"))) {
            for (final Path file : files.filter(path -> path.toString().matches(".*\\.(jar|pom)"))
                    .toList()) {
                final Path copy = folder.resolve("repository").resolve(ConsumerBuild.REPOSITORY.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        final String url =
                Path.of(System.getProperty("gossip.localRepository")).toUri().toString();
        final String repository = "<id>downloaded</id><url>" + url.replace("&", "&amp;")
                + "</url><releases><checksumPolicy>ignore</checksumPolicy></releases>";
        Files.writeString(folder.resolve("settings.xml"), SETTINGS.replace("REPOSITORY", repository));
    }

    FinishedProcess maven(final String... arguments) {
        final String shortLived = String.join(" ", JavaInstallation.SHORT_LIVED);
        final ProcessBuilder builder = new ProcessBuilder(
                        mavenCommand().toString(),
                        "--batch-mode",
                        "--no-transfer-progress",
                        "--show-version",
                        "--global-settings",
                        folder.resolve("settings.xml").toString(),
                        "-Dmaven.repo.local=" + folder.resolve("repository"),
                        "-DargLine=" + shortLived)
                .directory(folder.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("MAVEN_OPTS", shortLived, (given, added) -> given + " " + added);
        return FinishedProcess.run(builder);
    }

    private static Path mavenCommand() {
        final String suffix = System.getProperty("os.name").startsWith("Windows") ? ".cmd" : "";
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, "mvn" + suffix).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(ConsumerBuild.ROOT.resolve("mvnw" + suffix));
    }
}
