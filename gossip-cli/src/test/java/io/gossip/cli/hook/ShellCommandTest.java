package io.gossip.cli.hook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.gossip.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real shells; a command that should be killed would run far longer than the test may. */
@Timeout(60)
class ShellCommandTest {
    private static final int MAX_OUTPUT = 1_000;

    @TempDir
    private Path folder;

    private static boolean always() {
        return true;
    }

    private static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String run(
            final String line, final HookTrigger trigger, final byte[] input, final BooleanSupplier hasTime) {
        return new String(new ShellCommand(line, MAX_OUTPUT).run(trigger, input, hasTime), StandardCharsets.UTF_8);
    }

    private static String run(final String line) {
        return run(line, new HookTrigger(NodeId.of("b"), "t", "1", ""), new byte[0], ShellCommandTest::always);
    }

    private static String failure(final String line, final BooleanSupplier hasTime) {
        final HookTrigger trigger = new HookTrigger(NodeId.of("b"), "t", "1", "");
        return assertThrows(HookException.class, () -> run(line, trigger, new byte[0], hasTime))
                .getMessage();
    }

    @Test
    void shouldTellWhatMembersSayWithoutMakingItPartOfTheLine() {
        final String evil = "'; echo \"$(echo evil)\" `echo evil` > x #";
        final HookTrigger trigger = new HookTrigger(NodeId.of(evil), evil, "7", "");
        assertEquals(
                evil + "|" + evil + "|" + evil + "|7||",
                run(
                        "cat; printf '|%s|%s|%s|%s|' \"$MESSAGE_FROM\" \"$MESSAGE_TOPIC\" $MESSAGE_NUMBER \"$MESSAGE_MISSED\"",
                        trigger, utf8(evil), ShellCommandTest::always));
    }

    @Test
    void shouldEndWhenTheCommandDoesNotReadALongValue() {
        assertEquals(
                "",
                run(
                        "true",
                        new HookTrigger(NodeId.of("b"), "t", "1", ""),
                        new byte[1 << 20],
                        ShellCommandTest::always));
    }

    @Test
    void shouldTellTheExitCodeAndTheBeginningOfWhatWentWrong() {
        final String message = failure("yes broken | head -c 300000 >&2; exit 3", ShellCommandTest::always);
        assertTrue(message.startsWith("the command failed, exitCode=3 said='broken\nbroken\n"), message);
        assertTrue(message.length() < 2 * MAX_OUTPUT, message);
    }

    /** With what it has started. */
    @Test
    void shouldKillWhatTakesTooLong() throws IOException {
        final Path file = folder.resolve("pid");
        final BooleanSupplier isAtWork = () -> !Files.exists(file);
        assertEquals(
                "the command took too long and was killed",
                failure("sleep 1000 & echo $! > " + file + ".new; mv " + file + ".new " + file + "; wait", isAtWork));
        final long pid = Long.parseLong(Files.readString(file).strip());
        // One that is dead and that nobody has asked for its exit code has no command any more.
        while (ProcessHandle.of(pid)
                .flatMap(process -> process.info().command())
                .isPresent()) {
            assertFalse(Thread.interrupted(), "it still runs");
        }
    }

    @Test
    void shouldKillWhatPrintsTooMuch() {
        assertTrue(failure("yes", ShellCommandTest::always)
                .startsWith("the command printed too much and was killed, limit=1000"));
    }

    /** It would hold the output open for as long as it runs. */
    @Test
    void shouldNotWaitForWhatTheCommandLeavesBehind() throws IOException {
        final Path gate = folder.resolve("gate");
        assertEquals("done\n", run("mkfifo " + gate + "; read line < " + gate + " & echo done"));
        Files.writeString(gate, "end\n");
    }

    /** Else a cache would never know. */
    @Test
    void shouldRunTheCommandOfEventsForWhatWasMissed() throws IOException {
        final Path file = folder.resolve("missed");
        final String line = "{ cat; echo \"$MESSAGE_FROM|$MESSAGE_TOPIC|$MESSAGE_NUMBER|$MESSAGE_MISSED\"; } > " + file;
        new EventHook(line, (trigger, fact) -> fail(fact)).onMissed(NodeId.of("b"), 12);
        assertEquals("b|||12\n", Files.readString(file));
    }

    @Test
    void shouldThrowTheOutputAwayWhenNobodyWantsIt() {
        final HookTrigger trigger = new HookTrigger(NodeId.of("b"), "t", "1", "");
        assertEquals(
                0,
                new ShellCommand("head -c 300000 /dev/zero", ShellCommand.NO_OUTPUT)
                        .run(trigger, new byte[0], ShellCommandTest::always)
                        .length);
    }
}
