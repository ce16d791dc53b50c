package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.MessageLimits;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossTimeoutTest {
    private static final long AGE_NS = 10_000 * Cluster.MS;

    private final Parts parts = new Parts().withMembers(2);
    private final UnicastContext context = new UnicastContext(
            parts.context(), MessageLimits.defaults(), new Findings(), (member, lane, sequence) -> 0, 100 * Cluster.MS);
    private final LossTimeout timeout = new LossTimeout(context, parts.member(1).hash());

    private SentLetter relayed(final int copies, final long sentNs) {
        final SentLetter letter = new SentLetter(
                context.peer(parts.member(1).hash()), parts.member(2).hash(), sentNs);
        letter.copies = copies;
        return letter;
    }

    @ParameterizedTest(
            name = "copies of the acknowledged letter: {0}, measured meanwhile: {1}, copies of the next: {2}")
    @CsvSource({"1, true, 0, true", "3, false, 1, true", "3, true, 0, false", "1, false, 2, false"})
    void shouldWaitAsLongAsAnAmbiguousReplyHasTakenUnlessLossesExplainIt(
            final int copies, final boolean isMeasured, final int nextCopies, final boolean waits) {
        parts.outbox.at(AGE_NS / 2);
        if (isMeasured) {
            timeout.add(Cluster.MS, false);
        }

        timeout.onAmbiguousReply(relayed(copies, 0), AGE_NS);

        assertEquals(waits, timeout.lostAtNs(relayed(nextCopies, AGE_NS)) > 2 * AGE_NS);
    }
}
