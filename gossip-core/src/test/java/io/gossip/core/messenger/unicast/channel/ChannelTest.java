package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.MessageLimits;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Parts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A channel to a member of the local region receives direct receipts. */
class ChannelTest {
    private static final long US = 1_000;

    private final Parts parts = new Parts().withMembers(1);
    private final UnicastContext context = new UnicastContext(
            parts.context(), MessageLimits.defaults(), new Findings(), (member, lane, sequence) -> 0, 1_000_000 * US);
    private final Channel channel = context.peer(parts.member(1).hash()).datagrams;
    private long nowNs;

    /** Sends a letter once a millisecond, and acknowledges it some time after its last transmission. */
    private void deliver(final int transmissions, final long receiptAfterUs) {
        final SentLetter letter = new SentLetter(channel.peer, 0, nowNs);
        letter.channel = channel;
        channel.send(letter, 0, nowNs);
        for (int i = 1; i < transmissions; i++) {
            nowNs += 1_000 * US;
            channel.repair(letter, nowNs);
        }
        nowNs += receiptAfterUs * US;
        channel.onAcknowledged(letter, letter.toLetter(nowNs).receipt(true), 0, nowNs);
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "2, 500"})
    void shouldShortenTheRoundTripOnlyWhenTheLetterWasSentOnce(final int transmissions, final long shortestUs) {
        deliver(1, 500);
        deliver(transmissions, 5);
        assertEquals(shortestUs * US, channel.credit.shortestNs());
    }
}
