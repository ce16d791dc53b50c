package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimMemberState;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Performs push/pull exchanges of the full state over TCP, to join and to repair lost updates. Each round also contacts one dead
 * member, so that the sides of a healed partition reconnect.
 */
final class StateExchange {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final SwimSettings settings;
    private final SwimMemberTable table;
    private final SwimMembership membership;
    private final SwimOutbox outbox;
    private final Layer layer;
    private long nextNs;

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
        return nextNs;
    }

    void start(final long nowNs) {
        nextNs = nowNs + settings.pushPullNs(table.present());
    }

    void run(final long nowNs) {
        if (nowNs < nextNs) {
            return;
        }
        start(nowNs);
        membership.forget(nowNs);
        final List<SwimMember> others =
                new ArrayList<>(table.choose(1, member -> member.status() == MemberStatus.ALIVE));
        others.addAll(table.choose(1, member -> member.status() == MemberStatus.DEAD));
        for (final SwimMember other : others) {
            begin(other.endpoint(), false, nowNs, answer -> {});
        }
    }

    /**
     * Starts an exchange.
     *
     * @param join whether this member is joining
     * @param onEnd receives the result
     */
    void begin(final SwimEndpoint other, final boolean join, final long nowNs, final Consumer<JoinAnswer> onEnd) {
        outbox.exchange(other, localState(join, nowNs), TIMEOUT_NS, (answer, answeredNs) -> {
            if (!(answer instanceof final PushPull state)) {
                onEnd.accept(JoinAnswer.SILENCE);
                return;
            }
            final String otherCluster = merge(state, answeredNs);
            final String refusal = otherCluster == null ? nameTakenOrNull(state) : otherCluster;
            onEnd.accept(refusal == null ? JoinAnswer.ACCEPTED : new JoinAnswer(false, refusal));
        });
    }

    /** Detects a name conflict from the seed's state. A seed responds before it merges, so it never reports the conflict itself. */
    private String nameTakenOrNull(final PushPull state) {
        final SwimMember self = table.self();
        for (final SwimMemberState member : state.members()) {
            final boolean isThere =
                    member.state() == SwimMemberState.ALIVE || member.state() == SwimMemberState.SUSPECT;
            if (isThere
                    && member.name().equals(self.name())
                    && !member.endpoint().equals(self.endpoint())) {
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
    String merge(final PushPull state, final long nowNs) {
        for (final SwimMemberState member : state.members()) {
            final String refusal = member.state() == SwimMemberState.ALIVE ? refusalOrNull(member) : null;
            if (refusal != null) {
                return refusal + ", member=" + member.name() + " address="
                        + member.endpoint().toText();
            }
        }
        membership.merge(state.members(), nowNs);
        if (!state.userState().isEmpty()) {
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
