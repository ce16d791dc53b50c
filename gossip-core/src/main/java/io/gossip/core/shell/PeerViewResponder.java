package io.gossip.core.shell;

import io.gossip.Answerer;
import io.gossip.Asked;
import io.gossip.Gossiper;
import io.gossip.Question;
import io.gossip.core.callback.BuiltInListener;
import io.gossip.core.monitoring.export.PeerViewReport;

/** Responds to the view queries of other members' status pages. It is a class because a lambda would slow down start-up. Thread-safe. */
final class PeerViewResponder implements Answerer<String, String>, BuiltInListener {
    private final Gossiper node;
    private final int maxLength;

    private PeerViewResponder(final Gossiper node, final int maxLength) {
        this.node = node;
        this.maxLength = maxLength;
    }

    /** Registers a responder whose responses have at most {@code maxLength} bytes. */
    static void give(final Gossiper node, final int maxLength) {
        node.messenger().answer(Question.utf8(PeerViewReport.QUESTION), new PeerViewResponder(node, maxLength));
    }

    @Override
    public void onQuestion(final Asked<String, String> asked) {
        asked.answer(
                PeerViewReport.answer(node.httpAddress(), PeerViewReport.of(node.view()), asked.value(), maxLength));
    }
}
