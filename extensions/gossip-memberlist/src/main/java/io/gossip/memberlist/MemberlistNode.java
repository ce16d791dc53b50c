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
 * A member of a cluster that uses memberlist alone, or a layer that is not known here. In a cluster of serf it would not be let in: see
 * {@link SerfNode}.
 */
public final class MemberlistNode extends ClusterNode {
    private final PlainLayer layer;

    private MemberlistNode(final MemberlistConfig config, final PlainLayer layer) {
        super(config, config.name(), SwimSettings.LAN, layer);
        this.layer = layer;
    }

    /**
     * Starts a member, which is alone at first.
     *
     * @param config its settings
     * @param meta its metadata, at most 512 bytes
     * @param listener called for the other members
     * @return the member, running
     * @throws io.gossip.spi.TransportException when it cannot listen at its address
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
        return Views.plain(member);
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
     * Sends a message to one member: in a packet, which may get lost, or over a connection if it is longer.
     *
     * @param member its name
     * @param message what its application understands
     * @throws InvalidValueException when there is no such member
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
     * Sends a message to several random members with the next packets. To reach all, the applications that receive it must pass it on.
     *
     * @param message what their application understands
     * @throws LimitExceededException when it does not fit into a packet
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
            Views.tell(() -> listener.onJoin(Views.plain(member)));
        }

        @Override
        public void onUpdate(final SwimMember member) {
            Views.tell(() -> listener.onUpdate(Views.plain(member)));
        }

        @Override
        public void onLeave(final SwimMember member) {
            Views.tell(() -> listener.onLeave(Views.plain(member)));
        }

        @Override
        public void onMessage(final Bytes body, final long nowNs) {
            Views.tell(() -> listener.onMessage(body.toArray()));
        }
    }
}
