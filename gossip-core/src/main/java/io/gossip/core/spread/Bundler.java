package io.gossip.core.spread;

import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.store.CutOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Collects in a duty cycle the answers and the shares for each member. All of them go in one packet if they fit, since
 * sending a packet costs far more than making it longer. Writes leave with the same cycle. Answers wait for a moment where the next write
 * for the same member is probably near. Protocol thread only; allocates nothing in steady state.
 */
final class Bundler {
    /** A packet has room for so many, whatever the transport: they take 296 bytes, and the shortest packets have 536 with keys. */
    private static final int MAX_ANSWERS = 64;

    private static final int FEW_ANSWERS = 4;

    private final Outbox outbox;
    private final AnswerDelay answerDelay;
    private final ShareWriter writer;
    private final Rumors rumors;
    private final Listener listener;
    private final Long2ObjectHashMap<Bundle> byMember = new Long2ObjectHashMap<>();
    private final ArrayDeque<Bundle> bundles = new ArrayDeque<>();
    private final ArrayDeque<Bundle> spares = new ArrayDeque<>();
    /** In the packet under construction. */
    private final List<OpenShare> packed = new ArrayList<>();

    /** Bytes of the waiting shares, each counted as a packet of its own, and of the news that may go along. */
    private long bytes;
    /** When something has to leave. */
    private long dueNs = TimedTask.NEVER;

    private static final class Bundle {
        private Member target;
        private final List<OpenShare> shares = new ArrayList<>();
        private int[] answers = new int[FEW_ANSWERS];
        private int answerCount;
        /** When they leave at the latest. */
        private long untilNs;
    }

    /** Hears what became of a share. */
    interface Listener {
        /** @param isWithheld whether it has not left, since links are full */
        void onSent(OpenShare share, Member target, boolean isWithheld);

        /** There is nothing to tell of its owner any more. */
        void onNothing(OpenShare share);
    }

    Bundler(final Outbox outbox, final ShareWriter writer, final Rumors rumors, final Listener listener) {
        this.outbox = outbox;
        this.answerDelay = new AnswerDelay(outbox);
        this.writer = writer;
        this.rumors = rumors;
        this.listener = listener;
    }

    /** @return when {@link #send} is due */
    long deadlineNs() {
        return dueNs;
    }

    /** @return whether the budget has room for so many more bytes of shares */
    boolean hasRoomFor(final int length) {
        return outbox.affordable(Purpose.IMMEDIATE, 1) > bytes + length;
    }

    /** With a tight budget it leaves at once: before the next one somebody asks what is left. */
    void add(final OpenShare share, final Member target) {
        final List<OpenShare> shares = of(target).shares;
        bytes += share.length + (shares.isEmpty() ? (outbox.packetMost() - share.length) / Rumors.NEWS_SHARE : 0);
        shares.add(share);
        if (!hasRoomFor(0)) {
            send();
        }
    }

    /** Tells a member that what it has sent with that token is here. */
    void answer(final Member target, final int token) {
        final Bundle bundle = of(target);
        final long untilNs = outbox.nowNs() + answerDelay.ofAnswer(target, token);
        bundle.untilNs = bundle.answerCount == 0 ? untilNs : Math.min(bundle.untilNs, untilNs);
        dueNs = Math.min(dueNs, untilNs);
        if (bundle.answerCount == bundle.answers.length) {
            bundle.answers = Arrays.copyOf(bundle.answers, 2 * bundle.answerCount);
        }
        bundle.answers[bundle.answerCount++] = token;
        if (bundle.answerCount == MAX_ANSWERS) {
            sendAnswers(bundle);
        }
    }

    private Bundle of(final Member target) {
        Bundle bundle = byMember.get(target.hash());
        if (bundle == null) {
            bundle = spares.isEmpty() ? new Bundle() : spares.pollLast();
            bundle.target = target;
            byMember.put(target.hash(), bundle);
            bundles.addLast(bundle);
        }
        return bundle;
    }

    /** Sends all that cannot wait. */
    void send() {
        long nextNs = TimedTask.NEVER;
        for (int left = bundles.size(); left > 0; left--) {
            final Bundle bundle = bundles.pollFirst();
            if (bundle.shares.isEmpty() && bundle.answerCount > 0 && outbox.nowNs() < bundle.untilNs) {
                nextNs = Math.min(nextNs, bundle.untilNs);
                bundles.addLast(bundle);
            } else {
                byMember.remove(bundle.target.hash());
                send(bundle);
                bundle.shares.clear();
                bundle.target = null;
                spares.addLast(bundle);
            }
        }
        dueNs = nextNs;
        bytes = 0;
    }

    private void send(final Bundle bundle) {
        packed.clear();
        beginPacket(bundle);
        for (int i = 0; i < bundle.shares.size(); i++) {
            final OpenShare share = bundle.shares.get(i);
            CutOutcome outcome = writer.add(share);
            if (outcome == CutOutcome.NO_ROOM) {
                sendPacket(bundle);
                outbox.packet();
                outcome = writer.add(share);
            }
            if (outcome == CutOutcome.COMPLETE) {
                packed.add(share);
            } else {
                listener.onNothing(share);
            }
        }
        sendPacket(bundle);
    }

    private void sendPacket(final Bundle bundle) {
        if (packed.isEmpty()) {
            outbox.sendUrgent(bundle.target);
            bundle.answerCount = 0;
            return;
        }
        if (isAnyFresh()) {
            rumors.addNews(outbox.current());
        }
        final boolean isWithheld = !outbox.trySendShare(bundle.target);
        answerDelay.onWrite(bundle.target);
        for (int i = 0; i < packed.size(); i++) {
            listener.onSent(packed.get(i), bundle.target, isWithheld);
        }
        packed.clear();
        if (isWithheld) {
            // Those are never withheld.
            sendAnswers(bundle);
        }
        bundle.answerCount = 0;
    }

    private boolean isAnyFresh() {
        for (int i = 0; i < packed.size(); i++) {
            if (packed.get(i).isFresh) {
                return true;
            }
        }
        return false;
    }

    private void beginPacket(final Bundle bundle) {
        outbox.packet();
        if (bundle.answerCount > 0) {
            outbox.current().tryTaken(bundle.answers, bundle.answerCount);
        }
    }

    private void sendAnswers(final Bundle bundle) {
        beginPacket(bundle);
        outbox.sendUrgent(bundle.target);
        bundle.answerCount = 0;
    }
}
