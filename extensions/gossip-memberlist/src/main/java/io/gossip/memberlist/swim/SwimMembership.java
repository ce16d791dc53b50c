package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MessageCodec;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimMemberState;
import io.gossip.memberlist.wire.SwimMessage;
import io.gossip.memberlist.wire.SwimMessage.Alive;
import io.gossip.memberlist.wire.SwimMessage.Dead;
import io.gossip.memberlist.wire.SwimMessage.Suspect;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Applies alive, suspect and dead messages by the incarnation rules of SWIM, and rebroadcasts those that it accepts. Only a member
 * itself raises its incarnation, to refute a suspicion or to publish a change.
 */
final class SwimMembership {
    private static final int MAX_NAME_LENGTH = 255;
    private static final long MAX_INCARNATION = 0xFFFF_FFFFL;

    private final SwimSettings settings;
    private final SwimMemberTable table;
    private final BroadcastQueue broadcasts;
    private final HealthScore health;
    private final Layer layer;
    private final Set<SwimMember> suspects = new LinkedHashSet<>();
    private boolean leaving;

    SwimMembership(
            final SwimSettings settings,
            final SwimMemberTable table,
            final BroadcastQueue broadcasts,
            final HealthScore health,
            final Layer layer) {
        this.settings = settings;
        this.table = table;
        this.broadcasts = broadcasts;
        this.health = health;
        this.layer = layer;
    }

    private SwimMember self() {
        return table.self();
    }

    private void broadcast(final String about, final SwimMessage message) {
        broadcasts.add(about, MessageCodec.encode(message));
    }

    /** Broadcasts this member's address and metadata with a new incarnation. */
    void announce(final SwimEndpoint endpoint, final long nowNs) {
        final Bytes versions = Versions.of(layer.versions());
        self().take(new Alive(next(self().incarnation()), self().name(), endpoint, layer.meta(), versions));
        self().setStatus(MemberStatus.ALIVE, nowNs);
        table.changed();
        broadcast(self().name(), self().toAlive());
    }

    private static long next(final long incarnation) {
        return Math.min(MAX_INCARNATION, incarnation + 1);
    }

    /** Refutes a message about this member with a higher incarnation. */
    private void refute(final long accused, final long nowNs) {
        if (leaving) {
            return;
        }
        self().setIncarnation(Math.max(accused, self().incarnation()));
        health.add(1);
        announce(self().endpoint(), nowNs);
    }

    void onAlive(final Alive alive, final long nowNs) {
        if (!isWellFormed(alive) || layer.refusalOrNull(alive.meta()) != null) {
            return;
        }
        final SwimMember known = table.get(alive.node());
        if (known == self()) {
            // A different address means that another process claims this name.
            final boolean isOther = !alive.endpoint().equals(self().endpoint());
            if (!isOther && alive.incarnation() >= self().incarnation() && !alive.equals(self().toAlive())) {
                refute(alive.incarnation(), nowNs);
            }
            return;
        }
        if (known == null && table.size() >= settings.maxMembers()) {
            return;
        }
        final SwimMember member = known == null ? table.add(alive.node()) : known;
        final boolean moved = known != null && !member.endpoint().equals(alive.endpoint());
        if (known == null || isAccepted(alive, member, moved, nowNs)) {
            if (known != null && known.status().isGone()) {
                layer.onReturn(member);
            }
            take(member, alive, moved, nowNs);
        }
    }

    /** A live member's name cannot be taken over. A long-dead member cannot learn that it must refute, so any incarnation revives it. */
    private static boolean isAccepted(
            final Alive alive, final SwimMember member, final boolean moved, final long nowNs) {
        return member.isGoneForGood(nowNs)
                || (moved ? member.status() == MemberStatus.LEFT : alive.incarnation() > member.incarnation());
    }

    private void take(final SwimMember member, final Alive alive, final boolean moved, final long nowNs) {
        final boolean wasGone = member.status().isGone();
        final boolean changed = moved || !member.meta().equals(alive.meta());
        member.take(alive);
        member.setStatus(MemberStatus.ALIVE, nowNs);
        suspects.remove(member);
        table.changed();
        broadcast(alive.node(), alive);
        if (wasGone) {
            layer.onJoin(member);
        } else if (changed) {
            layer.onUpdate(member);
        }
    }

    private boolean isWellFormed(final Alive alive) {
        final String name = alive.node();
        return !name.isEmpty()
                && name.length() <= MAX_NAME_LENGTH
                && name.chars().noneMatch(c -> Character.isISOControl(c) || c == '\uFFFD')
                && alive.endpoint().isUsable()
                && alive.meta().length() <= SwimMemberState.MAX_META_LENGTH
                && Versions.fit(Versions.of(layer.versions()), alive.versions());
    }

    void onSuspect(final Suspect suspect, final long nowNs) {
        final SwimMember member = table.get(suspect.node());
        if (member == null || suspect.incarnation() < member.incarnation()) {
            return;
        }
        if (member.suspicion() != null) {
            if (member.suspicion().confirm(suspect.from())) {
                broadcast(suspect.node(), suspect);
            }
        } else if (member.status() == MemberStatus.ALIVE) {
            if (member == self()) {
                refute(suspect.incarnation(), nowNs);
                return;
            }
            broadcast(suspect.node(), suspect);
            member.setIncarnation(suspect.incarnation());
            member.suspect(suspicion(suspect.from(), nowNs), nowNs);
            suspects.add(member);
            table.changed();
        }
    }

    /** Creates the timer. It uses the minimum timeout if there are too few members to confirm the suspicion. */
    private SwimSuspicion suspicion(final String accuser, final long nowNs) {
        final int confirmations = settings.suspicionMultiplier() - 2;
        final int others = table.present() - 2;
        return new SwimSuspicion(
                accuser,
                others < confirmations ? 0 : confirmations,
                settings.shortestSuspicionNs(table.present()),
                nowNs);
    }

    void onDead(final Dead dead, final long nowNs) {
        final SwimMember member = table.get(dead.node());
        if (member == null
                || dead.incarnation() < member.incarnation()
                || member.status().isGone()) {
            return;
        }
        if (member == self()) {
            refute(dead.incarnation(), nowNs);
            return;
        }
        broadcast(dead.node(), dead);
        member.setIncarnation(dead.incarnation());
        member.setStatus(dead.node().equals(dead.from()) ? MemberStatus.LEFT : MemberStatus.DEAD, nowNs);
        suspects.remove(member);
        table.changed();
        layer.onLeave(member);
    }

    /** Merges a peer's member list. A member reported as dead is only suspected, so that it can refute. */
    void merge(final List<SwimMemberState> states, final long nowNs) {
        for (final SwimMemberState state : states) {
            final String name = state.name();
            switch (state.state()) {
                case SwimMemberState.ALIVE ->
                    onAlive(
                            new Alive(state.incarnation(), name, state.endpoint(), state.meta(), state.versions()),
                            nowNs);
                case SwimMemberState.LEFT -> onDead(new Dead(state.incarnation(), name, name), nowNs);
                default -> onSuspect(new Suspect(state.incarnation(), name, self().name()), nowNs);
            }
        }
    }

    /** Declares members dead whose suspicion has timed out. */
    void run(final long nowNs) {
        for (final SwimMember member : List.copyOf(suspects)) {
            if (member.suspicion().deadlineNs() <= nowNs) {
                onDead(new Dead(member.incarnation(), member.name(), self().name()), nowNs);
            }
        }
    }

    /** Removes members whose retention time has passed. */
    void forget(final long nowNs) {
        table.removeIf(member -> member.status().isGone() && nowNs - member.sinceNs() > SwimSettings.FORGET_NS);
    }

    long deadlineNs() {
        long deadlineNs = Long.MAX_VALUE;
        for (final SwimMember member : suspects) {
            deadlineNs = Math.min(deadlineNs, member.suspicion().deadlineNs());
        }
        return deadlineNs;
    }

    /** Extends all suspicions by the length of a pause of this process. */
    void postpone(final long ns) {
        suspects.forEach(member -> member.suspicion().postpone(ns));
    }

    /** Broadcasts a graceful leave, after which this member refutes nothing. */
    void leave(final long nowNs) {
        leaving = true;
        broadcast(self().name(), new Dead(self().incarnation(), self().name(), self().name()));
        self().setStatus(MemberStatus.LEFT, nowNs);
        table.changed();
    }
}
