package io.gossip.core.messenger.unicast;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.membership.PeerSampler;
import io.gossip.core.send.Outbox;
import io.gossip.store.KeyedHash;
import io.gossip.store.Replica;
import java.util.random.RandomGenerator;

/**
 * The components of a running node that direct messages and queries use.
 *
 * @param self this node's identity
 * @param keyed computes the tags of generations
 * @param table the members
 * @param sampler picks relays
 * @param outbox sends packets
 * @param replica the peers' records
 * @param random draws the jitter of responses
 * @param ceilingNs the upper bound of the first retransmission timeout
 */
public record UnicastContext(
        LocalIdentity self,
        KeyedHash keyed,
        MemberTable table,
        PeerSampler sampler,
        Outbox outbox,
        Replica replica,
        RandomGenerator random,
        long ceilingNs) {
    NodeId id() {
        return self.id();
    }

    long hash() {
        return self.hash();
    }

    /** Returns the short hash of this node's generation. */
    int generationTag() {
        return tagOf(self.incarnation().generation());
    }

    int generationTagOf(final Member member) {
        return tagOf(member.incarnation().generation());
    }

    private int tagOf(final Generation generation) {
        return keyed.ofLife(generation.counter(), generation.nonce());
    }
}
