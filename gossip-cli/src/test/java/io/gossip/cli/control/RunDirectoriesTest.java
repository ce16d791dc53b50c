package io.gossip.cli.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Agents and commands with different environments. */
class RunDirectoriesTest {
    private static final NodeId A = NodeId.of("a");

    @TempDir
    private Path folder;

    private Path session;
    private Path shared;

    @BeforeEach
    void makeFolders() throws IOException {
        session = Files.createDirectory(folder.resolve("session"));
        shared = Files.createDirectory(folder.resolve("tmp"));
    }

    /** Of a service or a scheduled job. */
    private RunDirectories bare() {
        return new RunDirectories(Map.of(), shared, shared, "me");
    }

    /** Of a login. */
    private RunDirectories named() {
        return new RunDirectories(Map.of("XDG_RUNTIME_DIR", session.toString()), shared, shared, "me");
    }

    /** Of a JVM that was told of another folder for temporary files. */
    private RunDirectories withOwnTemporaryFolder() throws IOException {
        return new RunDirectories(Map.of(), Files.createDirectories(folder.resolve("own")), shared, "me");
    }

    private static ControlServer serve(final RunDirectories environment, final String node) {
        return ControlServer.open(
                environment.forAgent(), NodeId.of(node), (request, reply) -> {}, Duration.ofSeconds(20));
    }

    private static AgentFinder.Found find(final RunDirectories environment) {
        return new AgentFinder(environment.forCommand()).find(Optional.empty());
    }

    private static String messageOf(final RunDirectories environment) {
        return assertThrows(ControlException.class, () -> find(environment)).getMessage();
    }

    @Test
    void shouldBeInTheFolderThatTheEnvironmentNamesElseInTheOneForTemporaryFiles() {
        assertEquals(session.resolve("gossip"), named().forAgent().path());
        assertEquals(shared.resolve("gossip-me"), bare().forAgent().path());
        assertEquals(
                shared.resolve("gossip-me"),
                new RunDirectories(Map.of("XDG_RUNTIME_DIR", "/no/such/folder"), shared, shared, "me")
                        .forAgent()
                        .path());
    }

    @Test
    void shouldFindAServiceFromALogin() {
        try (ControlServer agent = serve(bare(), "a")) {
            assertEquals(agent.socket(), find(named()).socket());
            assertEquals(
                    agent.socket(),
                    new AgentFinder(named().forCommand()).find(Optional.of(A)).socket());
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldFindAnAgentOfALoginFromAScheduledJob() {
        try (ControlServer agent = serve(named(), "a")) {
            assertEquals(agent.socket(), find(bare()).socket());
            assertEquals(
                    agent.socket(),
                    new AgentFinder(bare().forCommand()).find(Optional.of(A)).socket());
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldFindAnAgentWhoseTemporaryFilesAreElsewhere() throws IOException {
        try (ControlServer agent = serve(withOwnTemporaryFolder(), "a")) {
            assertEquals(folder.resolve("own/gossip-me/a.sock"), agent.socket());
            assertEquals(agent.socket(), find(bare()).socket());
        }
        try (ControlServer agent = serve(bare(), "a")) {
            assertEquals(agent.socket(), find(withOwnTemporaryFolder()).socket());
        }
    }

    @Test
    void shouldAskTheAgentOfTheOwnEnvironmentWhereOthersRunToo() {
        try (ControlServer service = serve(bare(), "service");
                ControlServer login = serve(named(), "login")) {
            assertEquals(login.socket(), find(named()).socket());
            assertEquals(service.socket(), find(bare()).socket());
        }
    }

    /** Otherwise the end of a test could end somebody's agent. */
    @Test
    void shouldSeeNoOthersFromAFolderOfItsOwnInWhichAgentsWereStarted() {
        serve(named(), "gone").close();
        try (ControlServer service = serve(bare(), "a")) {
            assertTrue(Files.exists(service.socket()));
            assertTrue(messageOf(named())
                    .startsWith("no agent is running, directory='" + session.resolve("gossip") + "'; "));
            assertThrows(ControlException.class, () -> new AgentFinder(named().forCommand()).find(Optional.of(A)));
        }
    }

    @Test
    void shouldNameAllFoldersThatWereLookedInAndMakeNone() {
        final String message = messageOf(named());
        assertTrue(message.contains("'" + session.resolve("gossip") + "' or '" + shared.resolve("gossip-me") + "'"));
        assertTrue(message.contains("XDG_RUNTIME_DIR"), message);
        assertFalse(Files.exists(session.resolve("gossip")));
        assertFalse(Files.exists(shared.resolve("gossip-me")));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldNotTalkToAnAgentWhoseDirectoryOthersMayEnter() throws IOException {
        try (ControlServer agent = serve(named(), "a")) {
            Files.setPosixFilePermissions(agent.socket().getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
            assertTrue(messageOf(bare()).startsWith("no agent is running"));
            assertTrue(messageOf(named()).contains("0700"));
        }
    }

    /** Anybody may make a directory of that name first. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldStartAnAgentOfALoginWhereTheCommonDirectoryCannotBeUsed() throws IOException {
        Files.createDirectory(shared.resolve("gossip-me"));
        Files.setPosixFilePermissions(shared.resolve("gossip-me"), PosixFilePermissions.fromString("rwxrwxrwx"));
        try (ControlServer agent = serve(named(), "a")) {
            assertEquals(agent.socket(), find(named()).socket());
        }
        assertTrue(assertThrows(ControlException.class, () -> bare().forAgent())
                .getMessage()
                .contains("0700"));
    }

    /** As root after `su`, which keeps the variable. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldNotMakeAnythingInThePrivateFolderOfAnotherUser() throws IOException {
        Files.setPosixFilePermissions(session, PosixFilePermissions.fromString("rwx------"));
        try {
            Files.setAttribute(session, "unix:uid", (Integer) Files.getAttribute(session, "unix:uid") + 1);
        } catch (final IOException e) {
            Assumptions.abort("only root can give a folder to another user");
        }
        try (ControlServer agent = serve(named(), "a")) {
            assertEquals(shared.resolve("gossip-me/a.sock"), agent.socket());
            assertEquals(agent.socket(), find(named()).socket());
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldForgetFoldersThatAreGone() throws IOException {
        serve(named(), "a").close();
        try (var files = Files.list(shared.resolve("gossip-me"))) {
            assertEquals(1, files.filter(Files::isSymbolicLink).count());
        }
        Files.delete(session.resolve("gossip/.lock"));
        Files.delete(session.resolve("gossip"));
        assertTrue(messageOf(bare()).startsWith("no agent is running"));
        try (var files = Files.list(shared.resolve("gossip-me"))) {
            assertEquals(0, files.filter(Files::isSymbolicLink).count());
        }
    }

    @Test
    void shouldSayThatAFolderCannotBeReadInThisLocale() {
        final ControlException thrown = assertThrows(
                ControlException.class,
                () -> new RunDirectories(Map.of("XDG_RUNTIME_DIR", "/run/\0"), shared, shared, "me"));
        assertTrue(thrown.getMessage().contains("LC_ALL"), thrown::getMessage);
    }
}
