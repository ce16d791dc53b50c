package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A single letter takes 100 ms, and the timeout is 4 s. The slack is thus 600 ms, and a receipt is late after 1,300. */
class StreamBacklogTest {
    private static final long MS = 1_000_000;
    private static final int UNLIMITED = 1_000;

    private final StreamBacklog backlog = new StreamBacklog();
    private final List<Letter> sent = new ArrayList<>();
    private long timeoutNs = 4_000 * MS;
    private long baseNs;
    private long nowNs;

    private static Letter query(final long number) {
        return Letter.asking(
                LetterKind.ASKED, new Letter.Way(number, 1, 2, 0, 1, 0), 0, 0, new byte[1], new byte[2_000]);
    }

    private void send(final int count) {
        for (int i = 0; i < count; i++) {
            sent.add(query(sent.size() + 1));
            backlog.onSent(sent.get(sent.size() - 1), false, timeoutNs, ++nowNs);
        }
    }

    /** Sends letters, and confirms the last but one. */
    private void deliver(final int count, final int roundTripMs, final boolean areLettersWaiting) {
        backlog.removeUpTo(nowNs);
        send(count + 1);
        nowNs += roundTripMs * MS;
        assertTrue(backlog.onReceipt(sent.get(sent.size() - 2).receipt(true), baseNs, areLettersWaiting, nowNs));
    }

    /** Returns the number of letters that the empty lane takes. */
    private int limit() {
        backlog.removeUpTo(nowNs);
        int count = 0;
        for (; count < UNLIMITED && backlog.hasRoom(); count++) {
            send(1);
        }
        return count;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a receipt on time, 4000, 0, 1290, 1000",
        "a late receipt, 4000, 0, 2000, 13",
        "a long timeout, 60000, 0, 4000, 11",
        "a tight timeout on a long path, 250, 100, 500, 11",
        "a timeout below the round trip, 90, 100, 500, 1000"
    })
    void shouldLimitTheBacklogOnlyAfterALateReceipt(
            final String name, final int timeoutMs, final int baseMs, final int roundTripMs, final int expected) {
        timeoutNs = timeoutMs * MS;
        baseNs = baseMs * MS;
        deliver(1, 100, false);

        deliver(40, roundTripMs, false);

        assertEquals(expected, limit(), name);
    }

    @ParameterizedTest
    @CsvSource({"true, 24", "false, 1000"})
    void shouldKeepTheLimitWhileLettersWait(final boolean areLettersWaiting, final int expected) {
        deliver(1, 100, false);
        deliver(40, 2_000, false);

        deliver(10, 300, areLettersWaiting);

        assertEquals(expected, limit());
    }

    @Test
    void shouldSetNoLimitWhenALateReceiptEmptiesTheLane() {
        deliver(1, 100, false);
        send(40);

        backlog.onReceipt(sent.get(sent.size() - 1).receipt(true), 0, false, nowNs + 2_000 * MS);

        assertEquals(UNLIMITED, limit());
    }

    @Test
    void shouldEndTheLimitWhenTheDelayDoesNotFallWithTheBacklog() {
        deliver(1, 100, false);
        deliver(40, 2_000, true);
        final List<Integer> limits = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            limits.add(limit());
            deliver(limits.get(round), 1_200, true);
        }

        assertEquals(List.of(13, 7, 4, 2, 1, UNLIMITED), limits);
    }

    @Test
    void shouldNotTakeAPauseForTheLengthOfThePath() {
        deliver(1, 5_000, false);

        deliver(40, 6_000, false);

        assertEquals(17, limit());
    }

    /** A letter is retransmitted needlessly. The receipt of its first transmission arrives a millisecond later. */
    @Test
    void shouldKeepTheLimitAndOtherLettersAfterTheReceiptOfACopy() {
        deliver(1, 100, false);
        deliver(40, 2_000, true);
        final Letter repeated = sent.get(sent.size() - 3);
        backlog.onSent(repeated, true, timeoutNs, ++nowNs);

        assertTrue(backlog.onReceipt(repeated.receipt(true), 0, true, nowNs + MS));

        assertFalse(backlog.onReceipt(repeated.receipt(true), 0, true, nowNs + MS));
        assertFalse(backlog.isEmpty());
        assertEquals(13, limit());
    }

    @Test
    void shouldCountAQueryAndAResponseWithTheSameNumberSeparately() {
        final Letter response = query(1).reply(LetterKind.ANSWER, 0, new byte[2_000]);
        backlog.onSent(query(1), false, timeoutNs, 1);
        backlog.onSent(response, false, timeoutNs, 2);

        assertTrue(backlog.onReceipt(query(1).receipt(true), 0, false, 3));
        assertFalse(backlog.isEmpty());
        assertTrue(backlog.onReceipt(response.receipt(true), 0, false, 4));
        assertTrue(backlog.isEmpty());
    }

    @Test
    void shouldForgetTheOldestLettersOfAPeerThatDoesNotReply() {
        send(4_097);

        assertFalse(backlog.onReceipt(sent.get(0).receipt(true), 0, false, nowNs));
        assertTrue(backlog.onReceipt(sent.get(1).receipt(true), 0, false, nowNs));
    }
}
