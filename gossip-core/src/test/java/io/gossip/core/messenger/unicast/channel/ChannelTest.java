package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Parts;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A channel to a member of the local region receives direct receipts. */
class ChannelTest {
    private static final long US = 1_000;

    private final Parts parts = new Parts().withMembers(2);
    private final UnicastContext context = new UnicastContext(
            parts.context(), MessageLimits.defaults(), new Findings(), (member, lane, sequence) -> 0, 1_000_000 * US);
    private final Channel channel = context.peer(parts.member(1).hash()).datagrams;
    private long nowNs;

    /** Sends a letter once a millisecond, and acknowledges it some time after its last transmission. */
    private void deliver(final int length, final int transmissions, final long receiptAfterUs) {
        final SentLetter letter = new SentLetter(channel.peer, 0, nowNs);
        letter.channel = channel;
        letter.length = length;
        channel.send(letter, 0, nowNs);
        for (int i = 1; i < transmissions; i++) {
            nowNs += 1_000 * US;
            channel.repair(letter, nowNs);
        }
        nowNs += receiptAfterUs * US;
        channel.onAcknowledged(letter, letter.toLetter(nowNs).receipt(true), 0, nowNs);
    }

    /** Returns the channel of the reliable lane after a late receipt, with letters in flight that exceed its limit. */
    private Channel overloadStream() {
        final Channel stream = channel.peer.stream;
        final List<Letter> letters = new ArrayList<>();
        for (int number = 1; number <= 10; number++) {
            final Letter.Way way = new Letter.Way(number, 0, channel.peer.hash, 0, 1, 0);
            letters.add(Letter.asking(LetterKind.ASKED, way, 0, 0, new byte[1], new byte[2_000]));
            stream.backlog.onSent(letters.get(number - 1), false, 1_000_000 * US, number);
        }
        stream.onDirectReceipt(letters.get(0).receipt(true), 1_000 * US);
        nowNs = 900_000 * US;
        stream.onDirectReceipt(letters.get(1).receipt(true), nowNs);
        assertFalse(stream.isWindowOpen(nowNs));
        return stream;
    }

    @Test
    void shouldNotHoldBackLettersThatTakeARelay() {
        final Channel stream = overloadStream();

        parts.member(1).link().onRelayed(parts.member(2).hash());

        assertTrue(stream.isWindowOpen(nowNs));
    }

    @Test
    void shouldNoLongerCountTheLettersThatAPingHasPassed() {
        final Channel stream = overloadStream();
        final SentLetter letter = new SentLetter(channel.peer, 0, nowNs);
        letter.channel = stream;
        stream.send(letter, 0, nowNs);
        nowNs += 2_000_000 * US;
        stream.onTimer(nowNs);

        stream.onPingAcknowledged(nowNs, nowNs + US);

        assertTrue(stream.isWindowOpen(nowNs + US));
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "2, 500"})
    void shouldShortenTheRoundTripOnlyWhenTheLetterWasSentOnce(final int transmissions, final long shortestUs) {
        deliver(0, 1, 500);
        deliver(0, transmissions, 5);
        assertEquals(shortestUs * US, channel.credit.shortestNs());
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "2, 1500"})
    void shouldShortenTheTransferOnlyWhenTheLetterWasSentOnce(final int transmissions, final long transferUs) {
        deliver(5_000, 1, 1_500);
        deliver(5_000, transmissions, 5);
        assertEquals(transferUs * US, channel.credit.leastTransferNs(5_000));
    }
}
