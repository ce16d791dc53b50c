package io.gossip.core.send;

import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.membership.PeerSampler;
import io.gossip.store.KeyedHash;
import io.gossip.store.Replica;
import java.util.random.RandomGenerator;

/**
 * The components that all subsystems of an online node share. Protocol thread only.
 *
 * @param self this node's identity
 * @param table the members
 * @param sampler picks peers at random
 * @param outbox sends packets
 * @param replica the records of all members
 * @param hash the cluster's hash function
 * @param random the node's random generator
 */
public record ProtocolContext(
        LocalIdentity self,
        MemberTable table,
        PeerSampler sampler,
        Outbox outbox,
        Replica replica,
        KeyedHash hash,
        RandomGenerator random) {
    /** Returns the hash of all records and members, which is equal on nodes that agree. */
    public long rootHash() {
        return hash.mix(replica.rootHash(), table.hash(), 0, 0);
    }

    /** Returns the short hash of this node's generation. */
    public int generationTag() {
        return generationTagOf(self.incarnation());
    }

    /** Returns the short hash of an incarnation's generation. */
    public int generationTagOf(final Incarnation incarnation) {
        final Generation generation = incarnation.generation();
        return hash.ofLife(generation.counter(), generation.nonce());
    }
}
