package io.gossip.released;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossip.it.process.FinishedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds the command of an earlier commit, and the modules that it needs, into a folder of a cache. Any number of threads and
 * processes may ask at once: one builds, the others wait, and the folder appears only when it is complete.
 */
final class CommitBuilder {
    static final String COMMAND_JAR = "gossip-command.jar";

    /** The releases have no switch for these checks, which take most of the time and may fail on a later JDK. */
    private static final Pattern COMPILER_CHECKS = Pattern.compile(
            "<failOnWarning>true</failOnWarning>|<arg>-Xplugin:ErrorProne[^<]*</arg>"
                    + "|<annotationProcessorPaths>.*?</annotationProcessorPaths>",
            Pattern.DOTALL);

    private static final Map<String, Object> MONITORS = new ConcurrentHashMap<>();

    private final Path checkout;
    private final String commit;

    CommitBuilder(final Path checkout, final String commit) {
        this.checkout = checkout;
        this.commit = commit;
    }

    /** Returns the folder with the jars. Skips the calling test if git cannot provide the commit, and fails it if the build fails. */
    Path buildOrSkip(final Path cache) throws IOException {
        final Path jars = cache.resolve(commit);
        if (Files.isDirectory(jars)) {
            return jars;
        }
        skipWithoutCommit();
        Files.createDirectories(jars.getParent());
        // A file lock excludes other processes only. A second thread that asked for it would get an exception.
        synchronized (MONITORS.computeIfAbsent(commit, _ -> new Object())) {
            try (FileChannel lockFile = FileChannel.open(jars.resolveSibling(commit + ".lock"), CREATE, WRITE)) {
                lockFile.lock();
                if (!Files.isDirectory(jars)) {
                    build(jars);
                }
            }
        }
        return jars;
    }

    private void skipWithoutCommit() {
        String cause;
        try {
            final FinishedProcess git = git("cat-file", "-e", commit + "^{commit}");
            if (git.exitCode() == 0) {
                return;
            }
            cause = git.errors().strip();
        } catch (final UncheckedIOException e) {
            cause = e.getCause().getMessage();
        }
        final String reason = "skipped: git cannot read a released commit, commit=" + commit + " cause='" + cause
                + "'; use a clone with the full history (git fetch --unshallow)";
        System.out.println(reason);
        abort(reason);
    }

    private void build(final Path jars) throws IOException {
        // Outside the checkout, where neither an IDE nor a test that scans the sources finds the old files.
        final Path sources = Files.createTempDirectory("gossip-" + commit);
        try {
            export(sources);
            requireSuccess(FinishedProcess.run(
                    maven(sources, "--projects=:gossip-cli", "--also-make", "-Dmaven.test.skip=true", "package")));
            final Path partial = jars.resolveSibling(commit + ".partial");
            Files.createDirectories(partial);
            collectJars(sources, partial);
            Files.move(partial, jars, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            delete(sources);
        }
    }

    /** Writes the sources of the commit into an empty folder. */
    void export(final Path sources) throws IOException {
        final Path zip = sources.resolve("sources.zip");
        requireSuccess(git("archive", "--format=zip", "-0", "--output=" + zip, commit));
        try (FileSystem archive = FileSystems.newFileSystem(zip)) {
            copy(archive.getPath("/"), sources);
        }
        final Path pom = sources.resolve("pom.xml");
        Files.writeString(pom, COMPILER_CHECKS.matcher(Files.readString(pom)).replaceAll(""));
    }

    /** Returns a Maven command for exported sources. */
    ProcessBuilder maven(final Path sources, final String... arguments) {
        final String wrapper = System.getProperty("os.name").startsWith("Windows") ? "mvnw.cmd" : "mvnw";
        final ProcessBuilder maven = new ProcessBuilder(
                checkout.resolve(wrapper).toString(),
                "--batch-mode",
                "--quiet",
                "-Denforcer.skip=true",
                "-Dspotless.skip=true",
                "-Djavac.doclint=-Xdoclint:none");
        maven.directory(sources.toFile()).command().addAll(List.of(arguments));
        // Surefire and Failsafe set this property to the repository of the outer build.
        final String repository = System.getProperty("localRepository");
        if (repository != null) {
            maven.command().add("-Dmaven.repo.local=" + repository);
        }
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        maven.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, added) -> given + " " + added);
        return maven;
    }

    private static void collectJars(final Path sources, final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(sources, 4)) {
            for (final Path file : files.toList()) {
                final String name = file.getFileName().toString();
                if (name.matches("gossip.*\\.jar") && file.getParent().endsWith("target")) {
                    final Path copy = folder.resolve(name.equals("gossip.jar") ? COMMAND_JAR : name);
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private FinishedProcess git(final String... arguments) {
        final List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        return FinishedProcess.run(new ProcessBuilder(command).directory(checkout.toFile()));
    }

    static void requireSuccess(final FinishedProcess process) {
        assertEquals(0, process.exitCode(), () -> process.command() + "\n" + process.output() + process.errors());
    }

    /** Deletes a folder with its contents, if it exists. */
    static void delete(final Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Copies the files below a folder, which may be in another file system. */
    static void copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> entries = Files.walk(from)) {
            for (final Path entry : entries.filter(Files::isRegularFile).toList()) {
                final Path file = to.resolve(from.relativize(entry).toString());
                Files.createDirectories(file.getParent());
                Files.copy(entry, file);
            }
        }
    }
}
