package io.gossip.core.node;

import io.gossip.core.membership.Member;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;

/** Passes each letter to the join, the leave or the application's messenger. Protocol thread only. */
final class LetterReceiver {
    private final NodeParts parts;
    private final GracefulLeave leave;
    private final LeaveResponder responder;

    LetterReceiver(final NodeParts parts, final GracefulLeave leave) {
        this.parts = parts;
        this.leave = leave;
        this.responder = new LeaveResponder(parts, leave);
    }

    /**
     * Handles a letter.
     *
     * @param neighbor the member whose packet carried it, which is its source or a relay, and may have failed or left
     */
    void onLetter(final Letter letter, final Member neighbor, final long nowNs) {
        final boolean isForSelf = letter.way().target() == parts.self.hash();
        if (!letter.kind().isHandshake()) {
            if (neighbor.isPresent() && !(isForSelf && isIntercepted(letter, nowNs))) {
                parts.unicast.onLetter(letter, neighbor, nowNs);
            }
        } else if (isForSelf) {
            onHandshake(letter, neighbor, nowNs);
        } else {
            parts.handshakes.forward(letter);
        }
    }

    /** The leave takes the answers of older members. A confirmation of held events would let their publisher reuse the slots. */
    private boolean isIntercepted(final Letter letter, final long nowNs) {
        return (letter.kind() == LetterKind.ANSWER && leave.tryReply(letter, nowNs))
                || (letter.kind() == LetterKind.HELD
                        && parts.boundaryClient.isWaitingFor(letter.way().source()));
    }

    private void onHandshake(final Letter letter, final Member neighbor, final long nowNs) {
        final Member source = parts.table.find(letter.way().source());
        if (source == null) {
            return;
        }
        switch (letter.kind()) {
            case LEAVING -> responder.onNotice(letter, source, neighbor, nowNs);
            case LEAVE_STATE -> leave.tryReply(letter, nowNs);
            case JOINED -> parts.boundaryServer.onRequest(letter, source, neighbor, nowNs);
            default -> parts.boundaryClient.onReply(letter, nowNs);
        }
    }
}
