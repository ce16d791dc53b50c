package io.gossip.cli.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeId;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunDirectoryTest {
    private static final Duration TIME = Duration.ofSeconds(20);
    private static final NodeId A = NodeId.of("a");

    @TempDir
    private Path temporary;

    private RunDirectory open() {
        return RunDirectory.open(temporary.resolve("gossip"));
    }

    private static ControlServer serve(final RunDirectory directory, final String node) {
        return ControlServer.open(directory, NodeId.of(node), (request, reply) -> {}, TIME);
    }

    /** A socket that nobody listens on, as a process killed by SIGKILL leaves it. */
    private static void leaveDead(final Path socket) throws IOException {
        try (ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            UnixSockets.bind(channel, socket);
        }
        assertTrue(Files.exists(socket));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldBeOfItsOwnerOnly() throws IOException {
        final RunDirectory directory = open();
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.path())));
        try (ControlServer server = serve(directory, "a")) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(server.socket())));
        }
        assertEquals(directory.path(), open().path());
    }

    /** A new file would fail the removal of the directory by the program that has created it. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldWriteNothingWhenACommandSearchesIt() throws IOException {
        assumeTrue(ProcessHandle.current().info().user().isPresent(), "the user has no name");
        final FileTime before = FileTime.fromMillis(1_000_000);
        final Path path = Files.setLastModifiedTime(open().path(), before);

        assertEquals(List.of(), RunDirectory.at(path).sockets());

        assertEquals(before, Files.getLastModifiedTime(path));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldServeAndFindAgentsInADirectoryThatIsTooLongForASocketAddress() {
        final RunDirectory directory = RunDirectory.open(temporary.resolve("d".repeat(200)));
        final NodeId longest = NodeId.of("é".repeat(127) + "x");
        try (ControlServer plain = serve(directory, "a");
                ControlServer hashed = serve(directory, longest.value())) {
            assertEquals(directory.path().resolve("a.sock"), plain.socket());
            final AgentFinder finder = new AgentFinder(List.of(directory));
            assertEquals(plain.socket(), finder.find(Optional.of(A)).socket());
            assertEquals(hashed.socket(), finder.find(Optional.of(longest)).socket());
            assertThrows(ControlException.class, () -> serve(directory, "a"));
        }
        assertEquals(List.of(), directory.sockets());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "node-1.example_com", "A"})
    void shouldNamePlainIdsAsTheyAre(final String id) {
        assertEquals(id + ".sock", SocketName.of(NodeId.of(id), 60));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a/b",
                "..",
                ".hidden",
                "ä",
                "a b",
                "a~b",
                "../../etc/passwd",
                "x-0123456789012345678901234567890123456789"
            })
    void shouldEncodeOtherIds(final String id) {
        final String name = SocketName.of(NodeId.of(id), 40);
        assertTrue(name.matches("[A-Za-z0-9_-]*~[0-9a-f]{16}\\.sock"), name);
        assertTrue(name.length() <= 40, name);
    }

    @Test
    void shouldTellIdsApartThatLookAlike() {
        final String head = "x".repeat(200);
        assertNotEquals(SocketName.of(NodeId.of(head + "1"), 40), SocketName.of(NodeId.of(head + "2"), 40));
        assertNotEquals(SocketName.of(NodeId.of("a/b"), 40), SocketName.of(NodeId.of("a_b"), 40));
        assertEquals(
                SocketName.MIN_LENGTH,
                SocketName.of(NodeId.of(head), SocketName.MIN_LENGTH).length());
    }

    @Test
    void shouldKeepEveryPathWithinASocketAddressWhereTheDirectoryLeavesRoom() throws IOException {
        final RunDirectory directory = open();
        final NodeId longest = NodeId.of("é".repeat(127) + "x");
        try (ControlServer server = serve(directory, longest.value())) {
            final int shortest = UnixSockets.lengthOf(directory.path()) + 1 + SocketName.MIN_LENGTH;
            assertTrue(UnixSockets.lengthOf(server.socket()) <= Math.max(103, shortest));
            assertEquals(
                    longest,
                    new AgentFinder(List.of(directory))
                            .find(Optional.of(longest))
                            .node());
        }
    }

    @Test
    void shouldKeepTheNameAndBindThroughALinkWhenThePathIsOneByteTooLongForMacOs() throws IOException {
        final RunDirectory directory = open();
        final NodeId node = NodeId.of("123e4567-e89b-12d3-a456-426614174000".repeat(3));
        final Path socket = directory.socketOf(node);
        assertEquals(
                Math.max(103, UnixSockets.lengthOf(directory.path()) + 1 + SocketName.MIN_LENGTH),
                UnixSockets.lengthOf(socket));
        try (ServerSocketChannel channel = directory.bind(socket, node).channel()) {
            final Path bound = ((UnixDomainSocketAddress) channel.getLocalAddress()).getPath();
            assertTrue(UnixSockets.lengthOf(bound) <= 102, bound::toString);
            assertThrows(ControlException.class, () -> directory.requireFree(node));
        }
    }

    @Test
    void shouldTakeThePlaceOfADeadAgent() throws IOException {
        final RunDirectory directory = open();
        leaveDead(directory.socketOf(A));
        try (ControlServer server = serve(directory, "a")) {
            assertEquals(
                    server.socket(),
                    new AgentFinder(List.of(directory)).find(Optional.empty()).socket());
        }
    }

    @Test
    void shouldRefuseASecondAgentOfOneId() {
        final RunDirectory directory = open();
        try (ControlServer server = serve(directory, "a")) {
            final ControlException e = assertThrows(ControlException.class, () -> serve(directory, "a"));
            assertTrue(e.getMessage().startsWith("an agent with this id is already running, id='a'"), e.getMessage());
            assertTrue(Files.exists(server.socket()));
        }
    }

    @Test
    void shouldFindTheOnlyAgentAndRemoveDeadSockets() throws IOException {
        final RunDirectory directory = open();
        leaveDead(directory.socketOf(NodeId.of("dead")));
        try (ControlServer server = serve(directory, "a")) {
            assertEquals(
                    A,
                    new AgentFinder(List.of(directory)).find(Optional.empty()).node());
            assertFalse(Files.exists(directory.socketOf(NodeId.of("dead"))));
            assertTrue(Files.exists(server.socket()));
        }
    }

    @Test
    void shouldListTheChoicesWhenThereAreSeveral() {
        final RunDirectory directory = open();
        try (ControlServer a = serve(directory, "a");
                ControlServer odd = serve(directory, "b/ä")) {
            final ControlException e = assertThrows(
                    ControlException.class, () -> new AgentFinder(List.of(directory)).find(Optional.empty()));
            assertEquals("several agents are running, choose one with --agent, running=[a, b/ä]", e.getMessage());
            assertEquals(
                    odd.socket(),
                    new AgentFinder(List.of(directory))
                            .find(Optional.of(NodeId.of("b/ä")))
                            .socket());
            assertNotEquals(a.socket(), odd.socket());
        }
    }

    @Test
    void shouldSayWhenThereIsNone() throws IOException {
        final RunDirectory directory = open();
        assertTrue(
                assertThrows(ControlException.class, () -> new AgentFinder(List.of(directory)).find(Optional.empty()))
                        .getMessage()
                        .startsWith("no agent is running, directory="));
        leaveDead(directory.socketOf(A));
        assertTrue(assertThrows(ControlException.class, () -> new AgentFinder(List.of(directory)).find(Optional.of(A)))
                .getMessage()
                .startsWith("no such agent is running, agent='a' running=[] directory='" + directory.path() + "'; "));
    }

    @Test
    @Tag("long")
    @Tag("platform")
    void shouldNotTakeAFrozenAgentForADeadOne() throws IOException {
        final RunDirectory directory = open();
        try (ServerSocketChannel frozen = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            UnixSockets.bind(frozen, directory.socketOf(A));
            assertTrue(assertThrows(
                            ControlException.class, () -> new AgentFinder(List.of(directory)).find(Optional.empty()))
                    .getMessage()
                    .startsWith("the agent does not answer"));
            try (ControlServer other = serve(directory, "b")) {
                assertEquals(
                        "several agents are running, choose one with --agent, running=[b, a.sock (does not answer)]",
                        assertThrows(
                                        ControlException.class,
                                        () -> new AgentFinder(List.of(directory)).find(Optional.empty()))
                                .getMessage());
                assertTrue(Files.exists(other.socket()));
            }
            assertTrue(Files.exists(directory.socketOf(A)));
            assertThrows(ControlException.class, () -> serve(directory, "a"));
        }
    }
}
