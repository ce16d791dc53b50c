package io.gossip.core.shell.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SuspendWatchTest {
    private static final long SECOND = 1_000_000_000;
    private static final long DAY = 86_400 * SECOND;

    @TempDir
    Path directory;

    private long nowNs = -77 * SECOND;
    private long wallMs = 1_700_000_000_000L;
    private long upNs = 5_000 * SECOND;

    private SuspendWatch onLinux() throws IOException {
        tell();
        return new SuspendWatch(() -> wallMs, directory.resolve("uptime"));
    }

    private SuspendWatch elsewhere() {
        return new SuspendWatch(() -> wallMs, directory.resolve("missing"));
    }

    private void tell() throws IOException {
        Files.writeString(
                directory.resolve("uptime"), String.format(Locale.ROOT, "%.2f 99.61%n", (double) upNs / SECOND));
    }

    private void pass(final long ns) throws IOException {
        nowNs += ns;
        suspend(ns);
    }

    private void suspend(final long ns) throws IOException {
        upNs += ns;
        wallMs += ns / 1_000_000;
        tell();
    }

    /** The file has hundredths of a second. */
    private static void assertNear(final long expected, final long actual) {
        assertTrue(Math.abs(expected - actual) <= SECOND / 50, expected + " but was " + actual);
    }

    @Test
    void shouldTellForHowLongTheMachineWasSuspended() throws IOException {
        for (final SuspendWatch watch : new SuspendWatch[] {onLinux(), elsewhere()}) {
            assertEquals(0, watch.spanNs(nowNs), "nothing to compare with");
            pass(3_333_333);
            assertEquals(0, watch.spanNs(nowNs));
            pass(2 * DAY);
            assertEquals(0, watch.spanNs(nowNs), "frozen, or stopped between two runs: the clock shows it");
            suspend(3 * DAY);
            pass(SECOND / 100);
            assertNear(3 * DAY, watch.spanNs(nowNs));
            assertEquals(0, watch.spanNs(nowNs), "once");
            suspend(SECOND / 2);
            assertEquals(0, watch.spanNs(nowNs));
        }
    }

    @Test
    void shouldTellEverybodyElseForHowLongAllInAll() throws IOException {
        for (final SuspendWatch watch : new SuspendWatch[] {onLinux(), elsewhere()}) {
            assertEquals(0, watch.totalNs(nowNs));
            pass(DAY);
            suspend(SECOND / 4);
            assertNear(SECOND / 4, watch.totalNs(nowNs));
            assertEquals(0, watch.spanNs(nowNs), "cycles have begun just now");
            suspend(SECOND);
            pass(SECOND);
            assertNear(SECOND, watch.spanNs(nowNs));
            assertNear(SECOND + SECOND / 4, watch.totalNs(nowNs));
            pass(DAY);
            assertNear(SECOND + SECOND / 4, watch.totalNs(nowNs));
        }
    }

    @Test
    void shouldNotTakeAWallClockThatIsSetForASuspendOnLinux() throws IOException {
        final SuspendWatch watch = onLinux();
        watch.spanNs(nowNs);
        assertFalse(watch.hasLeapt());
        wallMs += 365 * DAY / 1_000_000;
        assertEquals(0, watch.spanNs(nowNs));
        assertTrue(watch.hasLeapt(), "a hypervisor may have stopped the machine");
        suspend(DAY);
        assertNear(DAY, watch.spanNs(nowNs));
        assertFalse(watch.hasLeapt());
    }

    @Test
    void shouldTakeAWallClockThatIsSetForwardForASuspendElsewhereAndNothingWhenItIsSetBack() {
        final SuspendWatch watch = elsewhere();
        watch.spanNs(nowNs);
        wallMs -= 365 * DAY / 1_000_000;
        assertEquals(0, watch.spanNs(nowNs));
        wallMs += DAY / 1_000_000;
        assertEquals(DAY, watch.spanNs(nowNs));
    }

    @Test
    void shouldGoByTheWallClockWhereTheFileSaysNothing() throws IOException {
        Files.writeString(directory.resolve("uptime"), "soon");
        final SuspendWatch watch = new SuspendWatch(() -> wallMs, directory.resolve("uptime"));
        watch.spanNs(nowNs);
        wallMs += 2_000;
        assertEquals(2 * SECOND, watch.spanNs(nowNs));
    }

    /** Whatever this machine's clock is: in a test nobody suspends it, and the real file is read. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFindThatThisMachineWasNotSuspended() {
        final long[] aheadMs = {0};
        final SuspendWatch watch =
                new SuspendWatch(() -> SystemEpochClock.INSTANCE.time() + aheadMs[0], SuspendWatch.UPTIME);
        watch.spanNs(System.nanoTime());
        aheadMs[0] = DAY / 1_000_000;
        assertTrue(Files.isReadable(SuspendWatch.UPTIME));
        assertEquals(0, watch.spanNs(System.nanoTime()), "only the wall clock was set");
    }
}
