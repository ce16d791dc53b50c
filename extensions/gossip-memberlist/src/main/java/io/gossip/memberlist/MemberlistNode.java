package io.gossip.memberlist;

import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.memberlist.swim.Layer;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.swim.SwimSettings;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimMemberState;
import io.gossip.spi.Arguments;

/**
 * A member of a plain memberlist cluster, with application-defined metadata and messages. To join a serf cluster, use
 * {@link SerfNode}.
 */
public final class MemberlistNode extends ClusterNode {
    private final PlainLayer layer;

    private MemberlistNode(final MemberlistConfig config, final PlainLayer layer) {
        super(config, config.name(), SwimSettings.LAN, layer);
        this.layer = layer;
    }

    /**
     * Starts a member, without joining a cluster.
     *
     * @param config the settings
     * @param meta the member's metadata, at most 512 bytes
     * @param listener receives membership changes and messages
     * @return the running member
     * @throws io.gossip.spi.TransportException if the address cannot be bound
     */
    public static MemberlistNode start(
            final MemberlistConfig config, final byte[] meta, final MessageListener listener) {
        Arguments.notNull(config, "config");
        Arguments.notNull(listener, "listener");
        final MemberlistNode node = new MemberlistNode(config, new PlainLayer(checkMeta(meta), listener));
        node.begin();
        return node;
    }

    private static Bytes checkMeta(final byte[] meta) {
        Arguments.inRange(Arguments.notNull(meta, "meta").length, 0, SwimMemberState.MAX_META_LENGTH, "metaLength");
        return Bytes.of(meta);
    }

    @Override
    ClusterMember view(final SwimMember member) {
        return MemberViews.plain(member);
    }

    /** Replaces the metadata of this member. */
    public void setMeta(final byte[] meta) {
        final Bytes checked = checkMeta(meta);
        submit((swim, nowNs) -> {
            layer.meta = checked;
            swim.announce(nowNs);
        });
    }

    /**
     * Sends a message to one member. It uses UDP without retransmission, or TCP if the message does not fit into a packet.
     *
     * @param member the name of the recipient
     * @param message the payload
     * @throws InvalidValueException if there is no such member
     */
    public void send(final String member, final byte[] message) {
        Arguments.notNull(member, "member");
        final Bytes body = Bytes.of(Arguments.notNull(message, "message"));
        submit((swim, nowNs) -> {
            final SwimMember to = swim.member(member);
            if (to == null || to == swim.self()) {
                throw new InvalidValueException("no other member has this name, member='" + member + "'");
            }
            swim.send(to.endpoint(), body);
        });
    }

    /**
     * Gossips a message to several random members. It reaches all members only if the receiving applications broadcast it again.
     *
     * @param message the payload
     * @throws LimitExceededException if it does not fit into a packet
     */
    public void broadcast(final byte[] message) {
        final Bytes body = Bytes.of(Arguments.notNull(message, "message"));
        submit((swim, nowNs) -> {
            if (!swim.fits(body)) {
                throw new LimitExceededException("does not fit into a packet, messageLength=" + body.length());
            }
            swim.broadcast("", body);
        });
    }

    private static final class PlainLayer implements Layer {
        private final MessageListener listener;
        private Bytes meta;

        private PlainLayer(final Bytes meta, final MessageListener listener) {
            this.meta = meta;
            this.listener = listener;
        }

        @Override
        public Bytes meta() {
            return meta;
        }

        @Override
        public void onJoin(final SwimMember member) {
            MemberViews.callListener(() -> listener.onJoin(MemberViews.plain(member)));
        }

        @Override
        public void onUpdate(final SwimMember member) {
            MemberViews.callListener(() -> listener.onUpdate(MemberViews.plain(member)));
        }

        @Override
        public void onLeave(final SwimMember member) {
            MemberViews.callListener(() -> listener.onLeave(MemberViews.plain(member)));
        }

        @Override
        public void onMessage(final Bytes body, final long nowNs) {
            MemberViews.callListener(() -> listener.onMessage(body.toArray()));
        }
    }
}
