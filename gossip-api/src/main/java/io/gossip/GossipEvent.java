package io.gossip;

import io.gossip.spi.Arguments;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A change that this node has noticed, for example that a member joined or failed. Membership events about one node alternate in the way
 * their names suggest: a node is joined before it is suspected, refuted, left, failed or updated, and removed last. Events are immutable;
 * no component is null.
 */
public sealed interface GossipEvent extends PlainData {
    /** {@return the node the event is about} */
    NodeId node();

    /**
     * The whole view, at the start of a subscription and of each run. It is the first event of a subscription and of each later start of
     * the node, and it comes when the node leaves the cluster because its failure domain has become inactive. After the last two, members
     * join anew. Events right after the first one of a subscription may repeat what is in it.
     *
     * @param node this node
     * @param view membership and quorum
     */
    record Snapshot(NodeId node, ClusterView view) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public Snapshot {
            Arguments.notNull(node, "node");
            Arguments.notNull(view, "view");
        }
    }

    /**
     * The listener was too slow: events before this one were dropped, this is what is shown now.
     *
     * @param node this node
     * @param view membership and quorum
     * @param dropped events lost since the last one that was delivered
     */
    record Resync(NodeId node, ClusterView view, long dropped) implements GossipEvent {
        /** @throws InvalidValueException when a component is null or the count below 1 */
        public Resync {
            Arguments.notNull(node, "node");
            Arguments.notNull(view, "view");
            Arguments.inRange(dropped, 1, Long.MAX_VALUE, "dropped");
        }
    }

    /**
     * A node became a member, for the first time, after it had left or failed, or in a new generation. Its values mostly arrive a moment
     * later: {@link KeysChanged} reports them.
     *
     * @param node the node
     * @param incarnation what it says of itself
     * @param address where it is reached
     */
    record MemberJoined(NodeId node, Incarnation incarnation, NodeAddress address) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public MemberJoined {
            Arguments.notNull(node, "node");
            Arguments.notNull(incarnation, "incarnation");
            Arguments.notNull(address, "address");
        }
    }

    /**
     * A member came back in a new generation, or moved to another address, before this node noticed that it was gone.
     *
     * @param node the node
     * @param incarnation what it says of itself
     * @param address where it is reached
     */
    record MemberUpdated(NodeId node, Incarnation incarnation, NodeAddress address) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public MemberUpdated {
            Arguments.notNull(node, "node");
            Arguments.notNull(incarnation, "incarnation");
            Arguments.notNull(address, "address");
        }
    }

    /**
     * A member did not answer; it counts as up until the suspicion is confirmed.
     *
     * @param node the node
     * @param incarnation the incarnation under suspicion
     * @param accuser the node that failed to reach it first; empty if that is not known
     */
    record MemberSuspected(NodeId node, Incarnation incarnation, Optional<NodeId> accuser) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public MemberSuspected {
            Arguments.notNull(node, "node");
            Arguments.notNull(incarnation, "incarnation");
            Arguments.notNull(accuser, "accuser");
        }
    }

    /**
     * A suspected member proved to be alive.
     *
     * @param node the node
     * @param incarnation the incarnation that refutes
     */
    record MemberRefuted(NodeId node, Incarnation incarnation) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public MemberRefuted {
            Arguments.notNull(node, "node");
            Arguments.notNull(incarnation, "incarnation");
        }
    }

    /**
     * A member said good-bye.
     *
     * @param node the node
     * @param incarnation the incarnation that left
     */
    record MemberLeft(NodeId node, Incarnation incarnation) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public MemberLeft {
            Arguments.notNull(node, "node");
            Arguments.notNull(incarnation, "incarnation");
        }
    }

    /**
     * A member is considered dead.
     *
     * @param node the node
     * @param incarnation the incarnation that failed
     */
    record MemberFailed(NodeId node, Incarnation incarnation) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public MemberFailed {
            Arguments.notNull(node, "node");
            Arguments.notNull(incarnation, "incarnation");
        }
    }

    /**
     * A node that left or failed long ago was forgotten together with its data. One that left gracefully is removed sooner if this node
     * needs the room.
     *
     * @param node the node
     * @param generation the one that cannot come back
     */
    record MemberRemoved(NodeId node, Generation generation) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public MemberRemoved {
            Arguments.notNull(node, "node");
            Arguments.notNull(generation, "generation");
        }
    }

    /**
     * This node's own status changed.
     *
     * @param node this node
     * @param before the old status
     * @param after the new status
     */
    record SelfStatusChanged(NodeId node, NodeStatus before, NodeStatus after) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public SelfStatusChanged {
            Arguments.notNull(node, "node");
            Arguments.notNull(before, "before");
            Arguments.notNull(after, "after");
        }
    }

    /**
     * A peer is shown with another status: what this node or the application thinks of it changed, or it was declared or
     * undeclared. If a membership event caused the change, that event comes first. Some changes have no such event.
     *
     * @param node the peer
     * @param before the status shown until now; INVALID when it was not shown
     * @param after the status shown now; INVALID when it is not shown any more
     */
    record PeerStatusChanged(NodeId node, NodeStatus before, NodeStatus after) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public PeerStatusChanged {
            Arguments.notNull(node, "node");
            Arguments.notNull(before, "before");
            Arguments.notNull(after, "after");
        }
    }

    /**
     * The quorum was found or lost, as its provider says. This node's own status follows by the rules of its state machine:
     * not always, and never to NOT_IN_QUORUM at once.
     *
     * @param node this node
     * @param quorum how it stands now, and who is missing
     */
    record QuorumChanged(NodeId node, QuorumStatus quorum) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public QuorumChanged {
            Arguments.notNull(node, "node");
            Arguments.notNull(quorum, "quorum");
        }
    }

    /**
     * Keys of a peer, of those a subscription is for, have other values: the difference between two states that were visible here, in one
     * step. After a {@link Snapshot} or {@link Resync} one of these follows for each node that has such keys, with all their values; forget
     * what earlier ones said.
     *
     * @param node the peer
     * @param generation that of the state that is visible now, or the last one seen if the node is no longer shown
     * @param version its version
     * @param values keys that were written, by name, each with its value and the number of the write; copied, iterates in the order of
     *     keys
     * @param removed keys that are gone; copied, iterates in the order of keys
     */
    record KeysChanged(
            NodeId node, Generation generation, long version, Map<String, NodeInfo.Entry> values, Set<String> removed)
            implements GossipEvent {
        /** @throws InvalidValueException when a component, a key or a value is null, or a value is a tombstone */
        public KeysChanged {
            Arguments.notNull(node, "node");
            Arguments.notNull(generation, "generation");
            Arguments.inRange(version, 0, Long.MAX_VALUE, "version");
            values = Checks.sortedCopy(values, "values");
            removed = sortedCopy(Arguments.notNull(removed, "removed"));
            for (final Map.Entry<String, NodeInfo.Entry> entry : values.entrySet()) {
                if (entry.getValue().isTombstone()) {
                    throw new InvalidValueException(
                            "a value is a tombstone, key='" + Checks.shown(entry.getKey()) + "'");
                }
            }
        }

        /**
         * Reads one of the new values.
         *
         * @param key its key
         * @param <T> type of the value
         * @return the value; empty when this key was not written
         * @throws InvalidValueException when the key is null
         * @throws CodecException when the bytes are no such value
         */
        public <T> Optional<T> value(final StoreKey<T> key) {
            return NodeInfo.Entry.read(values, node, key);
        }

        /**
         * {@return whether it is gone}
         *
         * @param key a key
         * @throws InvalidValueException when it is null
         */
        public boolean isRemoved(final StoreKey<?> key) {
            return removed.contains(Arguments.notNull(key, "key").name());
        }

        private static Set<String> sortedCopy(final Set<String> keys) {
            final Set<String> copy = new TreeSet<>();
            for (final String key : keys) {
                copy.add(Arguments.notNull(key, "removed key"));
            }
            return Collections.unmodifiableSet(copy);
        }
    }

    /**
     * Another process keeps claiming this node's id, or the cluster still knows a later generation of this node.
     *
     * @param node this node
     * @param claimed the other generation
     * @param own this node's generation after it outbid the claim
     */
    record IdentityConflict(NodeId node, Generation claimed, Generation own) implements GossipEvent {
        /** @throws InvalidValueException when a component is null */
        public IdentityConflict {
            Arguments.notNull(node, "node");
            Arguments.notNull(claimed, "claimed");
            Arguments.notNull(own, "own");
        }
    }
}
