package io.gossip.memberlist;

import io.gossip.LimitExceededException;
import io.gossip.memberlist.serf.SerfHandler;
import io.gossip.memberlist.serf.SerfLayer;
import io.gossip.memberlist.serf.Tags;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.swim.SwimSettings;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.SwimMemberState;
import io.gossip.spi.Arguments;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A member of a serf cluster, with tags, user events and queries. */
public final class SerfNode extends ClusterNode {
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    private final SerfLayer layer;

    private SerfNode(final MemberlistConfig config, final SerfLayer layer) {
        super(config, config.name(), SwimSettings.LAN, layer);
        this.layer = layer;
    }

    /**
     * Starts a member, without joining a cluster.
     *
     * @param config the settings
     * @param tags the member's tags, at most 512 bytes when encoded
     * @param listener receives membership changes, events and queries
     * @return the running member
     * @throws LimitExceededException if the tags are too long
     * @throws io.gossip.spi.TransportException if the address cannot be bound
     */
    public static SerfNode start(
            final MemberlistConfig config, final Map<String, String> tags, final SerfListener listener) {
        Arguments.notNull(config, "config");
        Arguments.notNull(listener, "listener");
        final SerfLayer layer = new SerfLayer(checkTags(tags), new Handler(listener), new SecureRandom());
        final SerfNode node = new SerfNode(config, layer);
        node.begin();
        return node;
    }

    private static Map<String, String> checkTags(final Map<String, String> tags) {
        Arguments.notNull(tags, "tags").forEach((name, value) -> {
            Arguments.notNull(name, "tags.key");
            Arguments.notNull(value, "tags.value");
        });
        final int length = Tags.encode(tags).length();
        if (length > SwimMemberState.MAX_META_LENGTH) {
            throw new LimitExceededException(
                    "tags are too long, length=" + length + " limit=" + SwimMemberState.MAX_META_LENGTH);
        }
        return tags;
    }

    @Override
    ClusterMember view(final SwimMember member) {
        return MemberViews.tagged(member, layer.hasLeft(member));
    }

    /**
     * Replaces the tags of this member.
     *
     * @throws LimitExceededException when they are too long
     */
    public void setTags(final Map<String, String> tags) {
        final Map<String, String> checked = Map.copyOf(checkTags(tags));
        submit((swim, nowNs) -> {
            layer.setTags(checked);
            swim.announce(nowNs);
        });
    }

    /**
     * Sends an event to all members, including this one.
     *
     * @param name the name of the event
     * @param payload the payload
     * @param coalesce whether members may deliver only the latest of several events with this name
     * @throws LimitExceededException if the event does not fit into a packet
     */
    public void sendEvent(final String name, final byte[] payload, final boolean coalesce) {
        Arguments.notNull(name, "name");
        final Bytes bytes = Bytes.of(Arguments.notNull(payload, "payload"));
        submit((swim, nowNs) -> check(layer.sendEvent(name, bytes, coalesce), name, bytes));
    }

    private static void check(final boolean isShortEnough, final String name, final Bytes payload) {
        if (!isShortEnough) {
            throw new LimitExceededException(
                    "does not fit into a packet, name='" + name + "' payloadLength=" + payload.length());
        }
    }

    /**
     * Sends a query to all members, including this one, without waiting for the responses.
     *
     * @param name the name of the query
     * @param payload the payload
     * @param timeout how long responses are collected, 1 ms to 1 hour
     * @return the responses by member name, completed after the timeout or when this member stops
     * @throws LimitExceededException if the query does not fit into a packet
     */
    public CompletableFuture<Map<String, byte[]>> query(
            final String name, final byte[] payload, final Duration timeout) {
        Arguments.notNull(name, "name");
        Arguments.inRange(timeout, MIN_TIMEOUT, MAX_TIMEOUT, "timeout");
        final Bytes bytes = Bytes.of(Arguments.notNull(payload, "payload"));
        final CompletableFuture<Map<String, byte[]>> end = new CompletableFuture<>();
        submit((swim, nowNs) -> check(
                layer.sendQuery(name, bytes, timeout.toNanos(), nowNs, answers -> end.complete(toArrays(answers))),
                name,
                bytes));
        return end;
    }

    private static Map<String, byte[]> toArrays(final Map<String, Bytes> answers) {
        final Map<String, byte[]> arrays = new TreeMap<>();
        answers.forEach((member, answer) -> arrays.put(member, answer.toArray()));
        return arrays;
    }

    private record Handler(SerfListener listener) implements SerfHandler {
        @Override
        public void onJoin(final SwimMember member) {
            MemberViews.callListener(() -> listener.onJoin(MemberViews.tagged(member, false)));
        }

        @Override
        public void onUpdate(final SwimMember member) {
            MemberViews.callListener(() -> listener.onUpdate(MemberViews.tagged(member, false)));
        }

        @Override
        public void onLeave(final SwimMember member, final boolean left) {
            MemberViews.callListener(() -> listener.onLeave(MemberViews.tagged(member, left)));
        }

        @Override
        public void onEvent(final String name, final Bytes payload) {
            MemberViews.callListener(() -> listener.onEvent(name, payload.toArray()));
        }

        @Override
        public void onKeys(final SwimKeyRing keys) {
            MemberViews.callListener(() ->
                    listener.onKeys(keys.keys().stream().map(Bytes::toArray).toList()));
        }

        @Override
        public Bytes onQuery(final String name, final Bytes payload) {
            final Bytes[] answer = {null};
            MemberViews.callListener(() -> answer[0] =
                    listener.onQuery(name, payload.toArray()).map(Bytes::of).orElse(null));
            return answer[0];
        }
    }
}
