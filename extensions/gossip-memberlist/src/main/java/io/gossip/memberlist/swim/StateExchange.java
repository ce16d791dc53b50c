package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimMemberState;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Performs push/pull exchanges of the full state over TCP, to join and to repair lost updates. Each round also contacts one dead
 * member, so that the sides of a healed partition reconnect.
 */
final class StateExchange {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Long enough for a seed to merge a join, and usually for the refutation of a restarted member to reach it. */
    private static final long JOIN_CHECK_DELAY_NS = TimeUnit.SECONDS.toNanos(5);

    /** A seed responds before it decides on a join, so only a later exchange shows whether it has admitted this member. */
    private record JoinCheck(SwimEndpoint seed, long dueNs, boolean isLast, Runnable onUnlisted) {}

    private final SwimSettings settings;
    private final SwimMemberTable table;
    private final SwimMembership membership;
    private final SwimOutbox outbox;
    private final Layer layer;
    private final Queue<JoinCheck> joinChecks = new ArrayDeque<>();
    private long nextNs;

    /** Whether this member has exchanged its state with another, whichever of them began. */
    private boolean hasJoined;

    StateExchange(
            final SwimSettings settings,
            final SwimMemberTable table,
            final SwimMembership membership,
            final SwimOutbox outbox,
            final Layer layer) {
        this.settings = settings;
        this.table = table;
        this.membership = membership;
        this.outbox = outbox;
        this.layer = layer;
    }

    long deadlineNs() {
        return joinChecks.isEmpty()
                ? nextNs
                : Math.min(nextNs, joinChecks.element().dueNs());
    }

    void start(final long nowNs) {
        nextNs = nowNs + settings.pushPullNs(table.present());
    }

    void run(final long nowNs) {
        while (!joinChecks.isEmpty() && joinChecks.element().dueNs() <= nowNs) {
            check(joinChecks.remove(), nowNs);
        }
        if (nowNs < nextNs) {
            return;
        }
        start(nowNs);
        membership.forget(nowNs);
        final List<SwimMember> others =
                new ArrayList<>(table.choose(1, member -> member.status() == MemberStatus.ALIVE));
        others.addAll(table.choose(1, member -> member.status() == MemberStatus.DEAD && !layer.isRemoved(member)));
        for (final SwimMember other : others) {
            begin(other.endpoint(), false, nowNs, (answer, answeredNs) -> {});
        }
    }

    void join(final SwimEndpoint seed, final long nowNs, final Consumer<JoinAnswer> onEnd, final Runnable onUnlisted) {
        begin(seed, true, nowNs, (answer, answeredNs) -> {
            if (answer.isAccepted()
                    && joinChecks.stream().noneMatch(check -> check.seed().equals(seed))) {
                joinChecks.add(new JoinCheck(seed, answeredNs + JOIN_CHECK_DELAY_NS, false, onUnlisted));
            }
            onEnd.accept(answer);
        });
    }

    private void check(final JoinCheck check, final long nowNs) {
        final SwimMember self = table.self();
        // The request is a join again, because memberlist applies its merge check to joins only.
        outbox.exchange(check.seed(), localState(true, nowNs), TIMEOUT_NS, (answer, answeredNs) -> {
            if (!(answer instanceof final PushPull state)
                    || self.status().isGone()
                    || state.members().stream().anyMatch(this::isLiveUnderOwnName)) {
                return;
            }
            if (!check.isLast()
                    && state.members().stream().anyMatch(member -> member.name().equals(self.name()))) {
                // Gossip has not brought the refutation to the seed. This request has, but the response precedes its
                // merge.
                joinChecks.add(new JoinCheck(check.seed(), answeredNs + JOIN_CHECK_DELAY_NS, true, check.onUnlisted()));
            } else {
                check.onUnlisted().run();
            }
        });
    }

    private boolean isLiveUnderOwnName(final SwimMemberState member) {
        return (member.state() == SwimMemberState.ALIVE || member.state() == SwimMemberState.SUSPECT)
                && member.name().equals(table.self().name());
    }

    /**
     * Starts an exchange.
     *
     * @param join whether this member is joining
     * @param onEnd receives the result and its time
     */
    private void begin(
            final SwimEndpoint other, final boolean join, final long nowNs, final ObjLongConsumer<JoinAnswer> onEnd) {
        final boolean isFirstJoin = join && !hasJoined;
        outbox.exchange(other, localState(join, nowNs), TIMEOUT_NS, (answer, answeredNs) -> {
            if (!(answer instanceof final PushPull state)) {
                onEnd.accept(JoinAnswer.SILENCE, answeredNs);
                return;
            }
            // If a faster seed has listed this one, their cluster has been joined already.
            final String otherCluster = merge(state, isFirstJoin && !isKnown(other), answeredNs);
            final String refusal = otherCluster == null ? nameTakenOrNull(state) : otherCluster;
            if (refusal == null) {
                onEnd.accept(isSelf(other, state) ? JoinAnswer.SELF : JoinAnswer.ACCEPTED, answeredNs);
            } else {
                onEnd.accept(new JoinAnswer(false, false, refusal), answeredNs);
            }
        });
    }

    private boolean isKnown(final SwimEndpoint seed) {
        return table.all().stream().anyMatch(member -> seed.equals(member.endpoint()));
    }

    /** The member list is checked too, because a seed can name this member by an address that it does not advertise. */
    private boolean isSelf(final SwimEndpoint seed, final PushPull state) {
        return seed.equals(table.self().endpoint()) || state.members().stream().allMatch(this::isLiveUnderOwnName);
    }

    /** Detects a name conflict from the seed's state. A seed responds before it merges, so it never reports the conflict itself. */
    private String nameTakenOrNull(final PushPull state) {
        final SwimMember self = table.self();
        for (final SwimMemberState member : state.members()) {
            if (isLiveUnderOwnName(member) && !member.endpoint().equals(self.endpoint())) {
                return "its name is taken there, member=" + member.name() + " address="
                        + member.endpoint().toText();
            }
        }
        return null;
    }

    PushPull localState(final boolean join, final long nowNs) {
        return new PushPull(
                join,
                table.all().stream()
                        .filter(member -> !member.isGoneForGood(nowNs))
                        .map(SwimMember::toState)
                        .toList(),
                layer.localState(join));
    }

    /** Merges a peer's state and returns null, or returns the reason for rejecting all of it. */
    String merge(final PushPull state, final boolean isFirstJoin, final long nowNs) {
        for (final SwimMemberState member : state.members()) {
            final String refusal = member.state() == SwimMemberState.ALIVE ? refusalOrNull(member) : null;
            if (refusal != null) {
                return refusal + ", member=" + member.name() + " address="
                        + member.endpoint().toText();
            }
        }
        membership.merge(state.members(), nowNs);
        hasJoined |= table.size() > 1;
        if (!state.userState().isEmpty()) {
            if (isFirstJoin) {
                layer.onFirstJoin(state);
            }
            layer.onRemoteState(state);
        }
        return null;
    }

    private String refusalOrNull(final SwimMemberState member) {
        return Versions.fit(Versions.of(layer.versions()), member.versions())
                ? layer.refusalOrNull(member.meta())
                : "its protocol versions are incompatible";
    }
}
