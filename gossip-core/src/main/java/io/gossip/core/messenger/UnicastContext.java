package io.gossip.core.messenger;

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
 * What of a running node letters need.
 *
 * @param self this node
 * @param keyed makes short hashes of lives
 * @param table who is there
 * @param sampler draws members
 * @param outbox the way out
 * @param replica what is held of others
 * @param random spreads answers
 * @param ceilingNs longest wait for the first answer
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

    /** @return short hash of this node's present life */
    int generationTag() {
        return tagOf(self.incarnation().generation());
    }

    /** @return short hash of the life of a member that is held here */
    int generationTagOf(final Member member) {
        return tagOf(member.incarnation().generation());
    }

    private int tagOf(final Generation generation) {
        return keyed.ofLife(generation.counter(), generation.nonce());
    }
}
