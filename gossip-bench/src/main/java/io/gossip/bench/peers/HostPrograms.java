package io.gossip.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.GossipIntervals;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * Provides the program that runs the nodes of each library.
 *
 * @param jars the folder with the jars of scalecube and JGroups
 * @param go the Go command
 * @param out where the Go program is built
 */
record HostPrograms(Path jars, String go, Path out) {
    static final List<String> JVM_FLAGS = List.of("-XX:+UseSerialGC", "-Djava.net.preferIPv4Stack=true");

    /**
     * Returns the command of a process for nodes of the library.
     *
     * @throws IOException if something that the library needs is missing; the message names the remedy
     */
    List<String> command(final Library library) throws IOException, InterruptedException {
        if (library == Library.MEMBERLIST) {
            return List.of(buildGoProgram().toString());
        }
        if (library == Library.MEMBERLIST_EQUAL) {
            final GossipIntervals lan = GossipIntervals.lan();
            return List.of(
                    buildGoProgram().toString(),
                    "-probe-interval=" + lan.probeInterval().toMillis() + "ms",
                    "-probe-timeout=" + lan.probeTimeout().toMillis() + "ms",
                    "-suspicion-mult=" + lan.suspicionAlpha(),
                    "-suspicion-max-mult=" + lan.suspicionBeta());
        }
        final List<String> command =
                PeerJars.javaCommand(JVM_FLAGS, library == Library.GOSSIP ? Optional.empty() : Optional.of(jars));
        command.addAll(List.of(NodeHost.class.getName(), library.name()));
        return command;
    }

    private Path buildGoProgram() throws IOException, InterruptedException {
        final Path folder = Files.createDirectories(out.resolve("memberlist")).toAbsolutePath();
        for (final String name : List.of("main.go", "go.mod")) {
            try (InputStream source = HostPrograms.class.getResourceAsStream(name)) {
                Files.copy(source, folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        final ProcessBuilder builder = new ProcessBuilder(go, "build", "-o", "host", "main.go")
                .directory(folder.toFile())
                .redirectErrorStream(true);
        if (!"off".equals(System.getenv("GO111MODULE"))) {
            // Lets Go resolve memberlist's dependencies and write go.sum.
            builder.command().add(2, "-mod=mod");
        }
        final Process build;
        try {
            build = builder.start();
        } catch (final IOException e) {
            throw new IOException(
                    "no Go toolchain found, go='" + go + "'; install Go 1.18 or later, or name its command with --go",
                    e);
        }
        final String output = new String(build.getInputStream().readAllBytes(), UTF_8).strip();
        if (build.waitFor() != 0) {
            throw new IOException("the Go program does not build, output='" + output
                    + "'; docs/benchmarks.md explains how to build it without downloading modules");
        }
        return folder.resolve("host");
    }
}
