package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.core.probe.PingKind;
import io.gossip.core.task.TimedTask;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamWatchdogTest {
    private final Parts parts = new Parts().withMembers(3);
    private final Member peer = parts.member(1);
    private final StreamWatchdog watchdog =
            new StreamWatchdog(parts.table, parts.outbox, parts.probeParts().ownWord());
    private long nowNs;
    private int pings;

    @BeforeEach
    void register() {
        parts.outbox.streamListener(watchdog);
    }

    /** Advances the time, and sends a message of the given length in each second unless that is 0. */
    private void run(final int seconds, final int length) {
        for (int i = 0; i < seconds; i++) {
            nowNs += 1_000 * Cluster.MS;
            parts.outbox.at(nowNs);
            if (length > 0) {
                parts.outbox.sendUncharged(Lane.RELIABLE, peer.address(), NioBuffer.allocate(length), length);
                parts.transport.take();
            }
            if (watchdog.deadlineNs() <= nowNs) {
                watchdog.run(nowNs);
            }
            assertTrue(watchdog.deadlineNs() > nowNs);
            pings += parts.transport.take().size();
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 7", "1000000, 11"})
    void shouldReconnectWhenAStreamInUseDeliversNothing(final int length, final int seconds) {
        run(seconds - 1, length);
        assertEquals(List.of(), parts.transport.reconnects());

        run(1, length);

        assertEquals(List.of(peer.address()), parts.transport.reconnects());
    }

    private int secondsUntilReplacement() {
        final int before = parts.transport.reconnects().size();
        int seconds = 0;
        while (parts.transport.reconnects().size() == before && seconds < 600) {
            run(1, seconds++ == 0 ? 1_000_000 : 100);
        }
        return seconds;
    }

    @Test
    void shouldWaitLongerForALargeMessageAfterEachReplacementThatDidNotHelp() {
        for (final int seconds : new int[] {11, 41, 69, 69}) {
            assertEquals(seconds, secondsUntilReplacement());
        }
    }

    @Test
    void shouldReportThePathWhenAReplacementDoesNotHelp() {
        final List<Member> reported = new ArrayList<>();
        parts.outbox.lossListener((member, atNs) -> reported.add(member));
        secondsUntilReplacement();
        assertEquals(List.of(), reported);

        secondsUntilReplacement();

        assertEquals(List.of(peer), reported);
    }

    /** A slow link delivers short messages quickly, so they do not show that the old connection was dead. */
    @ParameterizedTest
    @CsvSource({"100, 1, 41", "60000, 5, 11", "100, 60, 11"})
    void shouldRestoreTheFirstTimeoutWhenAReplacementHasHelpedOrIsOld(
            final int length, final int acks, final int seconds) {
        assertEquals(11, secondsUntilReplacement());
        for (int i = 0; i < acks; i++) {
            run(2, length);
            watchdog.onAck(peer.hash(), PingKind.TRANSFER.number(StreamWatchdog.FIRST_SEQUENCE + pings - 1), nowNs);
        }

        assertEquals(seconds, secondsUntilReplacement());
    }

    @Test
    void shouldKeepAStreamThatDeliversSlowly() {
        run(2, 60_000);
        for (final int delaySeconds : new int[] {8, 20, 40, 40}) {
            run(delaySeconds, 60_000);
            watchdog.onAck(peer.hash(), PingKind.TRANSFER.number(StreamWatchdog.FIRST_SEQUENCE + pings - 1), nowNs);
        }

        assertEquals(4, pings);
        assertEquals(List.of(), parts.transport.reconnects());
    }

    @Test
    void shouldKeepAStreamWhileDatagramsShowAQueue() {
        run(2, 100);
        peer.link().onAnswered(3_000 * Cluster.MS, nowNs);

        run(15, 100);

        assertEquals(List.of(), parts.transport.reconnects());
    }

    @Test
    void shouldSendNoPingForASingleMessageAndForgetTheStream() {
        run(1, 100);
        run(30, 0);

        assertEquals(0, pings);
        assertEquals(TimedTask.NEVER, watchdog.deadlineNs());
    }

    @Test
    void shouldAllowAnotherPathCheckWhenANewConnectionFailsToo() {
        peer.link().onStreamsChecked(false, nowNs);
        run(7, 100);
        assertTrue(peer.link().isChecked(nowNs));

        run(7, 100);

        assertFalse(peer.link().isChecked(nowNs));
    }

    @Test
    void shouldReconnectOnceWhenAMemberFails() {
        run(2, 100);

        watchdog.onFailed(peer);
        assertEquals(List.of(peer.address()), parts.transport.reconnects());

        run(30, 0);
        assertEquals(1, parts.transport.reconnects().size());
    }

    @Test
    void shouldNotTakeItsOwnPauseForASlowStream() {
        run(2, 100);
        nowNs += 50_000 * Cluster.MS;
        parts.outbox.flow().onResumed(nowNs);
        watchdog.onAck(peer.hash(), PingKind.TRANSFER.number(StreamWatchdog.FIRST_SEQUENCE), nowNs);

        assertEquals(11, secondsUntilReplacement());
    }
}
