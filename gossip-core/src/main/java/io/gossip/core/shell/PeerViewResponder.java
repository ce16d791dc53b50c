package io.gossip.core.shell;

import io.gossip.Answerer;
import io.gossip.Asked;
import io.gossip.Gossiper;
import io.gossip.Question;
import io.gossip.core.monitoring.export.PeerViewReport;

/** Tells pages of other members how this one sees them. No lambda, which would make each start longer. Any thread. */
final class PeerViewResponder implements Answerer<String, String> {
    private final Gossiper node;
    private final int maxLength;

    private PeerViewResponder(final Gossiper node, final int maxLength) {
        this.node = node;
        this.maxLength = maxLength;
    }

    /** @param maxLength bytes that an answer may have */
    static void give(final Gossiper node, final int maxLength) {
        node.messenger().answer(Question.utf8(PeerViewReport.QUESTION), new PeerViewResponder(node, maxLength));
    }

    @Override
    public void onQuestion(final Asked<String, String> asked) {
        asked.answer(
                PeerViewReport.answer(node.httpAddress(), PeerViewReport.of(node.view()), asked.value(), maxLength));
    }
}
