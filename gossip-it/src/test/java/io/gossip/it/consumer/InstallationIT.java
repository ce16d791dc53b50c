package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the library as the README describes: it clones the last commit by its URL, installs it into an empty Maven repository, and builds
 * the README's example in a project outside the checkout. This finds files that were never committed and POMs that only work inside the
 * reactor. Third-party artifacts come from the local repository of this build where it has them.
 */
@Tag("long")
class InstallationIT {
    private static final String ARTIFACT = "gossip-transport-udp";
    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>consumer</groupId>
              <artifactId>consumer</artifactId>
              <version>1</version>
              <properties>
                <maven.compiler.release>25</maven.compiler.release>
              </properties>
              <dependencies>DEPENDENCY</dependencies>
            </project>
            """;

    @TempDir
    private Path folder;

    @Test
    void shouldRunTheExampleOfTheReadmeWhenInstalledFromAClone() throws IOException {
        assumeTrue(Files.exists(ConsumerBuild.ROOT.resolve(".git")), "the sources are not a git checkout");
        run(new ProcessBuilder(
                "git",
                "clone",
                "--quiet",
                "--depth=1",
                ConsumerBuild.ROOT.toUri().toString(),
                checkout().toString()));
        final String readme = Files.readString(checkout().resolve("README.md"));
        final String dependency =
                find("(?s)(<dependency>(?:(?!</dependency>).)*" + ARTIFACT + ".*?</dependency>)", readme);
        final String install = find("\\./mvnw ((?:-\\S+ )*install(?: -[\\w.=-]+)*)", readme);

        // Only the modules that the dependency needs are installed, which takes half the time.
        maven(checkout(), install + " -am -pl :" + ARTIFACT);
        final Path project = createProject(dependency, ConsumerBuild.firstJava(readme));
        maven(
                project,
                goal("compiler", "compile") + " " + goal("dependency", "build-classpath")
                        + " -Dmdep.outputFile=classpath.txt");

        final String classPath = Files.readString(project.resolve("classpath.txt"));
        final Path installed = repository().resolve("io/gossip").toRealPath();
        final List<String> ownJars = new ArrayList<>();
        for (final String jar : classPath.split(File.pathSeparator, -1)) {
            final Path file = Path.of(jar).toRealPath();
            if (file.startsWith(installed)) {
                ownJars.add(installed.relativize(file).getName(0).toString());
            }
        }
        assertEquals(
                List.of("gossip-api", "gossip-core", "gossip-store", ARTIFACT),
                ownJars.stream().sorted().toList(),
                classPath);
        final FinishedProcess example = run(new ProcessBuilder(
                JavaInstallation.current().launcher(),
                "-cp",
                project.resolve("target/classes") + File.pathSeparator + classPath,
                "consumer.Main"));
        assertEquals("a=primary", example.output().strip());
    }

    private Path checkout() {
        return folder.resolve("gossip");
    }

    private Path repository() {
        return folder.resolve("repository");
    }

    private Path createProject(final String dependency, final String example) throws IOException {
        final Path project = folder.resolve("consumer");
        final Path sources = Files.createDirectories(project.resolve("src/main/java/consumer"));
        Files.writeString(sources.resolve("Main.java"), "package consumer;\n" + example);
        Files.writeString(project.resolve("pom.xml"), POM.replace("DEPENDENCY", dependency));
        // Marks the root of a build, in case the temporary folder lies within another one.
        Files.createDirectories(project.resolve(".mvn"));
        return project;
    }

    /** Names a goal with the plugin version of this build, which need not be downloaded. */
    private String goal(final String plugin, final String goal) throws IOException {
        final String version = find(
                "<" + plugin + "-plugin\\.version>([^<]+)<",
                Files.readString(checkout().resolve("pom.xml")));
        return "org.apache.maven.plugins:maven-" + plugin + "-plugin:" + version + ":" + goal;
    }

    private void maven(final Path directory, final String arguments) {
        final String wrapper = System.getProperty("os.name").startsWith("Windows") ? "mvnw.cmd" : "mvnw";
        final List<String> command = new ArrayList<>(List.of(
                checkout().resolve(wrapper).toString(),
                "--batch-mode",
                "--no-transfer-progress",
                "-Dmaven.repo.local=" + repository(),
                "-Dmaven.repo.local.tail=" + System.getProperty("gossip.localRepository")));
        command.addAll(List.of(arguments.split(" +")));
        final ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .merge(
                        "MAVEN_OPTS",
                        String.join(" ", JavaInstallation.SHORT_LIVED),
                        (given, added) -> given + " " + added);
        run(builder);
    }

    private static FinishedProcess run(final ProcessBuilder command) {
        final FinishedProcess finished = FinishedProcess.run(command);
        assertEquals(0, finished.exitCode(), finished::toString);
        return finished;
    }

    private static String find(final String regex, final String text) {
        final Matcher found = Pattern.compile(regex).matcher(text);
        assertTrue(found.find(), () -> regex + " is not in " + text);
        return found.group(1);
    }
}
