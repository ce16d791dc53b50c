package io.gossip.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script at the top level, against a copy of the tree in which there is nothing to build. */
@Timeout(600)
@Tag("long")
@Tag("platform")
class LauncherIT {
    private static final Path SCRIPT = Path.of("../gossip").toAbsolutePath().normalize();

    @TempDir
    private Path folder;

    /** A tree with a blank in its path, a jar that is newer than all sources, and a build that says that it ran. */
    private Path tree() throws IOException, InterruptedException {
        final Path tree = Files.createDirectory(folder.resolve("a tree"));
        for (final String module : List.of(
                "gossip-api",
                "gossip-store",
                "gossip-core",
                "gossip-transport-udp",
                "gossip-transport-tcp",
                "gossip-transport-aeron",
                "extensions/gossip-http",
                "testing/gossip-sim",
                "gossip-cli")) {
            Files.createDirectories(tree.resolve(module).resolve("src/main"));
            Files.createFile(tree.resolve(module).resolve("pom.xml"));
        }
        Files.createFile(tree.resolve("pom.xml"));
        script(
                tree.resolve("mvnw"),
                "echo built >> builds",
                "mkdir -p gossip-cli/target",
                "cp '" + Path.of("target/gossip.jar").toAbsolutePath() + "' gossip-cli/target/gossip.jar");
        executable(tree.resolve("gossip"), Files.readString(SCRIPT));
        return tree;
    }

    private static void script(final Path file, final String... lines) throws IOException, InterruptedException {
        executable(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    }

    /**
     * Another process writes it. A child that this one is just starting, for any test, still has all files open that are written here, and
     * the system executes none that is open for writing.
     */
    private static void executable(final Path file, final String text) throws IOException, InterruptedException {
        final Path source = Files.writeString(file.resolveSibling(file.getFileName() + ".text"), text);
        final ProcessBuilder install = new ProcessBuilder("install", "-m", "755", source.toString(), file.toString());
        assertEquals(0, install.inheritIO().start().waitFor());
    }

    private static long builds(final Path tree) throws IOException {
        return Files.exists(tree.resolve("builds"))
                ? Files.readAllLines(tree.resolve("builds")).size()
                : 0;
    }

    @Test
    void shouldBuildOnceAndAgainWhenASourceIsNewer() throws IOException, InterruptedException {
        final Path tree = tree();
        try (Cli cli = new Cli(folder)) {
            final Path link = Files.createSymbolicLink(folder.resolve("link"), tree.resolve("gossip"));
            final Cli.Result first =
                    cli.launch(List.of(link.toString(), "--help")).result();
            assertEquals(0, first.exitCode(), first::toString);
            assertTrue(first.out().startsWith("Usage: gossip"), first::toString);
            assertEquals(1, first.err().lines().count(), first::toString);
            assertTrue(first.err().startsWith("gossip: building, log in "), first::toString);

            final Cli.Result second =
                    cli.launch(List.of(link.toString(), "members")).result();
            assertEquals(1, second.exitCode(), second::toString);
            assertTrue(second.err().startsWith("gossip: no agent is running"), second::toString);
            assertEquals(1, builds(tree));

            Files.setLastModifiedTime(
                    tree.resolve("gossip-core/src/main"),
                    java.nio.file.attribute.FileTime.fromMillis(System.currentTimeMillis() + 60_000));
            assertEquals(
                    0, cli.launch(List.of(link.toString(), "--help")).result().exitCode());
            assertEquals(2, builds(tree));
        }
    }

    @Test
    void shouldBuildOnceWithoutFlockWhenAnEarlierBuildWasKilled() throws IOException, InterruptedException {
        final Path tree = tree();
        final List<String> command = List.of(
                "/usr/bin/env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PATH=" + tools("sed", "find", "head", "mkdir", "rm", "ln", "touch", "cp", "mv", "cat", "sleep", "ps"),
                tree.resolve("gossip").toString(),
                "--help");
        final String build = Files.readString(tree.resolve("mvnw"));
        script(tree.resolve("mvnw"), "touch begun", "exec sleep 600");
        try (Cli cli = new Cli(folder)) {
            final Process killed = cli.launch(command).process();
            Cli.await(() -> Files.exists(tree.resolve("begun")));
            final List<ProcessHandle> children = killed.descendants().toList();
            killed.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
            // This lock's process id now belongs to another process.
            Files.createSymbolicLink(
                    tree.resolve("gossip-cli/target/gossip-build.lock.2"),
                    Path.of(ProcessHandle.current().pid() + "-earlier"));

            script(tree.resolve("mvnw"), "sleep 2", build);
            for (final Cli.Running running : List.of(cli.launch(command), cli.launch(command), cli.launch(command))) {
                final Cli.Result result = running.result();
                assertEquals(0, result.exitCode(), result::toString);
            }
        }
        assertEquals(1, builds(tree));
    }

    /** The executable of the command stands in for that of the benchmarks. */
    @Test
    void shouldBuildAndRunTheBenchmarksApart() throws IOException, InterruptedException {
        final Path tree = tree();
        Files.createDirectories(tree.resolve("gossip-bench/src/main"));
        Files.createFile(tree.resolve("gossip-bench/pom.xml"));
        script(
                tree.resolve("mvnw"),
                "case \"$*\" in *'-pl gossip-bench -am package') echo built >> builds;; esac",
                "mkdir -p gossip-bench/target",
                "cp '" + Path.of("target/gossip.jar").toAbsolutePath() + "' gossip-bench/target/benchmarks.jar");
        try (Cli cli = new Cli(folder)) {
            final Cli.Result result = cli.launch(List.of(tree.resolve("gossip").toString(), "bench", "members"))
                    .result();
            assertEquals(1, result.exitCode(), result::toString);
            assertTrue(result.err().contains("gossip: no agent is running"), result::toString);
            assertEquals(1, builds(tree));
            assertTrue(Files.exists(tree.resolve("gossip-bench/target/benchmarks-run.jar")));
        }
    }

    /** As a service, or a login whose locale is not installed here. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "on macOS, the JVM reads arguments as UTF-8 in every locale")
    void shouldReadAllLettersWhereTheLocaleKnowsNone() throws IOException, InterruptedException {
        final Path tree = tree();
        final String letter = "$(printf '\\303\\244')";
        try (Cli cli = new Cli(folder)) {
            final Cli.Result known = cli.launch(List.of(
                            "/usr/bin/env",
                            "LC_ALL=xx_XX.UTF-8",
                            "sh",
                            "-c",
                            "exec '" + tree.resolve("gossip") + "' members --agent " + letter))
                    .result();
            assertTrue(known.err().contains("no such agent is running, agent='ä'"), known::toString);
            final Cli.Result lost = cli.launch(List.of(
                            "/usr/bin/env",
                            "LC_ALL=C",
                            "sh",
                            "-c",
                            "exec '" + Path.of(System.getProperty("java.home"), "bin", "java") + "' -jar '"
                                    + tree.resolve("gossip-cli/target/gossip.jar") + "' members --agent " + letter))
                    .result();
            assertEquals(2, lost.exitCode(), lost::toString);
            assertTrue(lost.err().startsWith("gossip: an argument cannot be read in this locale, "), lost::toString);
            assertTrue(lost.err().contains("LC_ALL"), lost::toString);
        }
    }

    @Test
    void shouldRefuseMoreArgumentsThanAnybodyTypes() throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-jar",
                Path.of("target/gossip.jar").toAbsolutePath().toString()));
        command.addAll(Collections.nCopies(1_001, "sim"));
        try (Cli cli = new Cli(folder)) {
            final Cli.Result result = cli.launch(command).result();
            assertEquals(2, result.exitCode(), result::toString);
            assertTrue(
                    result.err().startsWith("gossip: too many arguments, arguments=1001 most=1000"), result::toString);
        }
    }

    @Test
    void shouldBuildAndRunWithoutAHomeAndInAFolderThatIsGone() throws IOException, InterruptedException {
        final Path tree = tree();
        final Path build = tree.resolve("mvnw");
        executable(build, Files.readString(build) + "set -u; echo \"$HOME\" > home\n");
        try (Cli cli = new Cli(folder)) {
            final Cli.Result result = cli.launch(List.of(
                            "/usr/bin/env",
                            "-u",
                            "HOME",
                            "sh",
                            "-c",
                            "mkdir '" + folder + "/gone' && cd '" + folder + "/gone' && rmdir '" + folder
                                    + "/gone' && exec '" + tree.resolve("gossip") + "' --help"))
                    .result();
            assertEquals(0, result.exitCode(), result::toString);
            assertTrue(Files.readString(tree.resolve("home")).startsWith("/"));
        }
    }

    @Test
    void shouldSayWhenTheBuildFails() throws IOException, InterruptedException {
        final Path tree = tree();
        script(tree.resolve("mvnw"), "echo what went wrong; exit 3");
        try (Cli cli = new Cli(folder)) {
            final Cli.Result result = cli.launch(List.of(tree.resolve("gossip").toString(), "--help"))
                    .result();
            assertEquals(1, result.exitCode());
            assertTrue(result.err().contains("what went wrong\ngossip: the build failed"), result::toString);
        }
    }

    @Test
    void shouldSayWhenJavaIsMissingOrTooOld() throws IOException, InterruptedException {
        final Path tree = tree();
        final Path old = Files.createDirectories(folder.resolve("old/bin")).getParent();
        script(old.resolve("bin/java"), "exit 9");
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"1.8.0_402\"\n");
        try (Cli cli = new Cli(folder)) {
            assertTrouble(withJavaHome(cli, tree, folder.resolve("nothing")), "no java there, JAVA_HOME=");
            assertTrouble(withJavaHome(cli, tree, old), "needs Java 25 or later, java=");
            assertTrouble(
                    cli.launch(List.of(
                                    "/usr/bin/env",
                                    "-u",
                                    "JAVA_HOME",
                                    "PATH=" + tools(),
                                    tree.resolve("gossip").toString()))
                            .result(),
                    "no java found");
        }
        assertEquals(0, builds(tree));
    }

    /** What the script needs before it looks for java, and no java. */
    private Path tools(final String... more) throws IOException {
        final Path tools = Files.createDirectory(folder.resolve("tools"));
        for (final String tool : Stream.concat(Stream.of("bash", "dirname", "basename", "readlink"), Stream.of(more))
                .toList()) {
            final Path found = List.of("/bin", "/usr/bin").stream()
                    .map(directory -> Path.of(directory, tool))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseGet(() -> abort("not installed, tool=" + tool));
            Files.createSymbolicLink(tools.resolve(tool), found);
        }
        return tools;
    }

    private static Cli.Result withJavaHome(final Cli cli, final Path tree, final Path home)
            throws IOException, InterruptedException {
        return cli.launch(List.of(
                        "/usr/bin/env",
                        "JAVA_HOME=" + home,
                        tree.resolve("gossip").toString(),
                        "--help"))
                .result();
    }

    private static void assertTrouble(final Cli.Result result, final String message) {
        assertEquals(1, result.exitCode(), result::toString);
        assertTrue(result.err().startsWith("gossip: " + message), result::toString);
        assertEquals(1, result.err().lines().count(), result::toString);
    }
}
