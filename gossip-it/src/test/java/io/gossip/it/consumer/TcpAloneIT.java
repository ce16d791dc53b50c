package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.namespace.FirewalledNetwork;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A project outside the checkout runs the README's program with the TCP transport as its only dependency, and without a name or flag. */
@Tag("long")
class TcpAloneIT {
    @SuppressWarnings("InlineFormatString") // a whole file
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>consumer</groupId>
              <artifactId>consumer</artifactId>
              <version>1</version>
              <properties><maven.compiler.release>25</maven.compiler.release></properties>
              <dependencies>%s</dependencies>
            </project>
            """;

    private static final String DROP_UDP = """
            add table inet filter
            add chain inet filter input { type filter hook input priority 0; }
            add rule inet filter input meta l4proto udp drop
            """;

    /** Every UDP socket of JDK 17 and later is an instance of this class. */
    private static final String UDP_SOCKET = "sun.nio.ch.DatagramChannelImpl";

    @TempDir
    private static Path folder;

    private static String libraries;

    @BeforeAll
    static void build() throws IOException {
        final String readme = Files.readString(ConsumerBuild.ROOT.resolve("README.md"));
        Files.writeString(
                folder.resolve("pom.xml"),
                POM.formatted(find("```xml\n(.*?)```", readme).replace("transport-udp", "transport-tcp")));
        final Path sources = Files.createDirectories(folder.resolve("src/main/java/consumer"));
        Files.writeString(sources.resolve("Main.java"), "package consumer;\n" + ConsumerBuild.firstJava(readme));
        Files.writeString(sources.resolveSibling("module-info.java"), "module consumer { requires io.gossip.api; }");
        final FinishedProcess build = new OutsideProject(folder)
                .maven(
                        goal("compiler", "compile"),
                        goal("dependency", "build-classpath"),
                        "-Dmdep.outputFile=libraries");
        assertEquals(0, build.exitCode(), build::output);
        libraries = Files.readString(folder.resolve("libraries"));
    }

    @Test
    void shouldBringNoOtherTransport() {
        assertEquals(
                List.of("gossip-api", "gossip-core", "gossip-store", "gossip-transport-tcp"),
                Stream.of(libraries.split(File.pathSeparator, -1))
                        .map(jar -> Path.of(jar).getFileName().toString().replaceFirst("-\\d.*", ""))
                        .filter(name -> name.startsWith("gossip"))
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldOpenNoUdpSocket(final boolean isModular) throws IOException {
        assertRuns(List.of(), isModular, "-Xlog:class+load:file=classes.log");
        final String loaded = Files.readString(folder.resolve("classes.log"));
        assertTrue(loaded.contains("sun.nio.ch.SocketChannelImpl"));
        assertFalse(loaded.contains(UDP_SOCKET));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRunWhileUdpIsDropped(final boolean isModular) {
        final Optional<String> obstacle = FirewalledNetwork.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::orElseThrow);
        try (FirewalledNetwork network = new FirewalledNetwork(1)) {
            network.run(0, "nft", DROP_UDP);
            assertRuns(network.commandPrefix(0), isModular);
        }
    }

    private static void assertRuns(final List<String> prefix, final boolean isModular, final String... flags) {
        final String path = folder.resolve("target/classes") + File.pathSeparator + libraries;
        final List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(JavaInstallation.current().launcher(), JavaInstallation.errorsOnly()));
        command.addAll(List.of(flags));
        command.addAll(
                isModular
                        ? List.of("-p", path, "-m", "consumer/consumer.Main")
                        : List.of("-cp", path, "consumer.Main"));
        assertEquals(
                new FinishedProcess(command, 0, "a=primary" + System.lineSeparator(), ""),
                FinishedProcess.run(new ProcessBuilder(command).directory(folder.toFile())));
    }

    /** Names a goal with the plugin version of this build, which need not be downloaded. */
    private static String goal(final String plugin, final String goal) throws IOException {
        final String build = Files.readString(ConsumerBuild.ROOT.resolve("pom.xml"));
        return "org.apache.maven.plugins:maven-" + plugin + "-plugin:"
                + find("<" + plugin + "-plugin.version>(.*?)<", build) + ":" + goal;
    }

    private static String find(final String regex, final String text) {
        final Matcher found = Pattern.compile(regex, Pattern.DOTALL).matcher(text);
        assertTrue(found.find(), regex);
        return found.group(1);
    }
}
