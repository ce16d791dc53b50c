package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimMessage;
import io.gossip.memberlist.wire.SwimMessage.Ack;
import io.gossip.memberlist.wire.SwimMessage.IndirectPing;
import io.gossip.memberlist.wire.SwimMessage.Nack;
import io.gossip.memberlist.wire.SwimMessage.Ping;
import io.gossip.memberlist.wire.SwimMessage.Suspect;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Asks one member after the other whether it is there, in rounds of random order. Who does not answer is asked by three others and over a
 * connection; who does not answer them either is suspected.
 */
final class SwimProber {
    /** The probe that is under way; there is one at a time. */
    private static final class Probe {
        private final SwimMember target;
        private final long incarnation;
        private final long sequence;
        private final long askOthersNs;
        private final long endNs;
        private boolean othersAsked;
        private boolean answeredOverConnection;
        private int nacksExpected;
        private int nacks;

        private Probe(final SwimMember target, final long sequence, final long askOthersNs, final long endNs) {
            this.target = target;
            this.incarnation = target.incarnation();
            this.sequence = sequence;
            this.askOthersNs = askOthersNs;
            this.endNs = endNs;
        }
    }

    private final SwimSettings settings;
    private final SwimMemberTable table;
    private final SwimMembership membership;
    private final HealthScore health;
    private final SwimOutbox outbox;
    private final Deque<SwimMember> round = new ArrayDeque<>();
    private Probe probe;
    private long nextNs;

    SwimProber(
            final SwimSettings settings,
            final SwimMemberTable table,
            final SwimMembership membership,
            final HealthScore health,
            final SwimOutbox outbox) {
        this.settings = settings;
        this.table = table;
        this.membership = membership;
        this.health = health;
        this.outbox = outbox;
    }

    void start(final long nowNs) {
        nextNs = nowNs + settings.probeIntervalNs();
    }

    long deadlineNs() {
        return probe == null ? nextNs : probe.othersAsked ? probe.endNs : probe.askOthersNs;
    }

    void run(final long nowNs) {
        if (probe != null && !probe.othersAsked && nowNs >= probe.askOthersNs) {
            askOthers(nowNs);
        }
        if (probe != null && nowNs >= probe.endNs) {
            conclude(nowNs);
        }
        if (probe == null && nowNs >= nextNs) {
            begin(nowNs);
        }
    }

    /** Ends a probe without a verdict: this process stood still, and who is to blame nobody knows. */
    void abandon() {
        probe = null;
    }

    private void begin(final long nowNs) {
        nextNs = nowNs + settings.probeIntervalNs();
        final SwimMember target = nextTarget();
        if (target == null) {
            return;
        }
        probe = new Probe(
                target,
                outbox.nextSequence(),
                nowNs + settings.probeTimeoutNs(),
                nowNs + health.scale(settings.probeIntervalNs()));
        final SwimMessage ping = ping(target);
        if (target.status() == MemberStatus.SUSPECT) {
            // So that it can deny it.
            outbox.send(target, ping, new Suspect(probe.incarnation, target.name(), self().name()));
        } else {
            outbox.send(target, ping);
        }
    }

    private SwimMember self() {
        return table.self();
    }

    private Ping ping(final SwimMember target) {
        return new Ping(probe.sequence, target.name(), self().endpoint(), self().name());
    }

    /** @return null when there is nobody else */
    private SwimMember nextTarget() {
        for (int i = 0; i < 2; i++) {
            while (!round.isEmpty()) {
                final SwimMember next = round.poll();
                if (!next.status().isGone()) {
                    return next;
                }
            }
            round.addAll(table.choose(table.size(), member -> !member.status().isGone()));
        }
        return null;
    }

    private void askOthers(final long nowNs) {
        final Probe asked = probe;
        final SwimMember target = asked.target;
        asked.othersAsked = true;
        for (final SwimMember other : table.choose(
                SwimSettings.FAN_OUT, member -> member != target && member.status() == MemberStatus.ALIVE)) {
            final boolean nack = other.speaks(Versions.NACK);
            asked.nacksExpected += nack ? 1 : 0;
            outbox.send(
                    other,
                    new IndirectPing(
                            asked.sequence, target.name(), target.endpoint(), nack, self().endpoint(), self().name()));
        }
        if (target.speaks(Versions.STREAM_PING)) {
            // A connection alone says nothing: the kernel accepts it for a process that stands still.
            outbox.exchange(
                    target.endpoint(),
                    ping(target),
                    asked.endNs - nowNs,
                    (answer, answeredNs) -> asked.answeredOverConnection |=
                            answer instanceof final Ack ack && ack.sequence() == asked.sequence);
        }
    }

    private void conclude(final long nowNs) {
        final Probe ended = probe;
        probe = null;
        if (ended.answeredOverConnection) {
            health.add(-1);
            return;
        }
        health.add(ended.nacksExpected > 0 ? ended.nacksExpected - ended.nacks : 1);
        membership.onSuspect(new Suspect(ended.incarnation, ended.target.name(), self().name()), nowNs);
    }

    void onAck(final Ack ack) {
        if (probe != null && ack.sequence() == probe.sequence) {
            probe = null;
            health.add(-1);
        }
    }

    void onNack(final Nack nack) {
        if (probe != null && nack.sequence() == probe.sequence && probe.nacks < probe.nacksExpected) {
            probe.nacks++;
        }
    }
}
