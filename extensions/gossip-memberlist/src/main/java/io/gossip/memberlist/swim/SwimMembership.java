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
 * Who is a member, by what members say of each other: a claim counts if its incarnation is not older than what is held, and what counts is
 * told on. Only a member itself raises its incarnation, to deny what is said of it.
 */
final class SwimMembership {
    private static final int MAX_NAME_LENGTH = 255;
    private static final long MAX_INCARNATION = 0xFFFF_FFFFL;

    private final SwimSettings settings;
    private final SwimMemberTable table;
    private final BroadcastQueue news;
    private final HealthScore health;
    private final Layer layer;
    private final Set<SwimMember> suspects = new LinkedHashSet<>();
    private boolean leaving;

    SwimMembership(
            final SwimSettings settings,
            final SwimMemberTable table,
            final BroadcastQueue news,
            final HealthScore health,
            final Layer layer) {
        this.settings = settings;
        this.table = table;
        this.news = news;
        this.health = health;
        this.layer = layer;
    }

    private SwimMember self() {
        return table.self();
    }

    private void tell(final String about, final SwimMessage message) {
        news.add(about, MessageCodec.encode(message));
    }

    /** Says what this member is, now or anew: peers take it for later than all they have heard. */
    void announce(final SwimEndpoint endpoint, final long nowNs) {
        final Bytes versions = Versions.of(layer.versions());
        self().take(new Alive(next(self().incarnation()), self().name(), endpoint, layer.meta(), versions));
        self().setStatus(MemberStatus.ALIVE, nowNs);
        table.changed();
        tell(self().name(), self().toAlive());
    }

    private static long next(final long incarnation) {
        return Math.min(MAX_INCARNATION, incarnation + 1);
    }

    /** Denies what was said of this member. */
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
            // From another address it is another one, who wants this name.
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
            take(member, alive, moved, nowNs);
        }
    }

    /** Nobody takes the name of somebody who is there. Who is gone for long is not told so any more, and cannot deny it. */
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
        tell(alive.node(), alive);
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
                tell(suspect.node(), suspect);
            }
        } else if (member.status() == MemberStatus.ALIVE) {
            if (member == self()) {
                refute(suspect.incarnation(), nowNs);
                return;
            }
            tell(suspect.node(), suspect);
            member.setIncarnation(suspect.incarnation());
            member.suspect(suspicion(suspect.from(), nowNs), nowNs);
            suspects.add(member);
            table.changed();
        }
    }

    /** Without enough others who could confirm it, the shortest time applies at once. */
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
        tell(dead.node(), dead);
        member.setIncarnation(dead.incarnation());
        member.setStatus(dead.node().equals(dead.from()) ? MemberStatus.LEFT : MemberStatus.DEAD, nowNs);
        suspects.remove(member);
        table.changed();
        layer.onLeave(member);
    }

    /** Takes over what another member knows. A death that it tells of is a suspicion only: whoever is alive can deny it. */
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

    /** Declares dead who was suspected for long enough. */
    void run(final long nowNs) {
        for (final SwimMember member : List.copyOf(suspects)) {
            if (member.suspicion().deadlineNs() <= nowNs) {
                onDead(new Dead(member.incarnation(), member.name(), self().name()), nowNs);
            }
        }
    }

    /** Forgets who is gone for long. */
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

    /** Gives all suspects the time in which this process stood still and could not hear them. */
    void postpone(final long ns) {
        suspects.forEach(member -> member.suspicion().postpone(ns));
    }

    /** Says good-bye. From then on, what is said of this member is not denied. */
    void leave(final long nowNs) {
        leaving = true;
        tell(self().name(), new Dead(self().incarnation(), self().name(), self().name()));
        self().setStatus(MemberStatus.LEFT, nowNs);
        table.changed();
    }
}
