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
 * Probes the members in randomised round-robin order. A member that misses a direct ping is probed through three others and over
 * TCP, and is suspected if those probes fail too.
 */
final class SwimProber {
    /** The single probe in progress. */
    private static final class Probe {
        private final SwimMember target;
        private final long incarnation;
        private final long sequence;
        private final long indirectNs;
        private final long endNs;
        private boolean isIndirect;
        private boolean answeredOverConnection;
        private int nacksExpected;
        private int nacks;

        private Probe(final SwimMember target, final long sequence, final long indirectNs, final long endNs) {
            this.target = target;
            this.incarnation = target.incarnation();
            this.sequence = sequence;
            this.indirectNs = indirectNs;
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
        return probe == null ? nextNs : probe.isIndirect ? probe.endNs : probe.indirectNs;
    }

    void run(final long nowNs) {
        if (probe != null && !probe.isIndirect && nowNs >= probe.indirectNs) {
            probeIndirectly(nowNs);
        }
        if (probe != null && nowNs >= probe.endNs) {
            conclude(nowNs);
        }
        if (probe == null && nowNs >= nextNs) {
            begin(nowNs);
        }
    }

    /** Cancels the probe after a pause of this process, which makes its result meaningless. */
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
            // Include the suspicion, so that the target can refute it.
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

    /** Returns the next member to probe, or null if there is none. */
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

    private void probeIndirectly(final long nowNs) {
        final Probe current = probe;
        final SwimMember target = current.target;
        current.isIndirect = true;
        for (final SwimMember other : table.choose(
                SwimSettings.FAN_OUT, member -> member != target && member.status() == MemberStatus.ALIVE)) {
            final boolean nack = other.speaks(Versions.NACK);
            current.nacksExpected += nack ? 1 : 0;
            outbox.send(
                    other,
                    new IndirectPing(
                            current.sequence,
                            target.name(),
                            target.endpoint(),
                            nack,
                            self().endpoint(),
                            self().name()));
        }
        if (target.speaks(Versions.STREAM_PING)) {
            // Require an ack, because the kernel accepts connections even for a paused process.
            outbox.exchange(
                    target.endpoint(),
                    ping(target),
                    current.endNs - nowNs,
                    (answer, answeredNs) -> current.answeredOverConnection |=
                            answer instanceof final Ack ack && ack.sequence() == current.sequence);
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
