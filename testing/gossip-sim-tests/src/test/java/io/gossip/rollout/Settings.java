package io.gossip.rollout;

import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.core.seal.SealKey;
import java.nio.file.Path;
import java.util.Random;

/** The calls that an application makes on its builder. */
@FunctionalInterface
interface Settings {
    Settings NONE = node -> {};
    /** The directory is simulated, and never opened. */
    Settings DURABLE = node -> node.durableDirectory(Path.of("journal"));

    void applyTo(GossiperBuilder node);

    default Settings and(final Settings more) {
        return node -> {
            applyTo(node);
            more.applyTo(node);
        };
    }

    static Settings open(final int expectedMembers) {
        return node -> node.membershipMode(MembershipMode.OPEN).expectedMembers(expectedMembers);
    }

    static Settings managed(final String... members) {
        return node -> node.members(members);
    }

    /** Returns a key that is the same in every run. */
    static SealKey key(final int number) {
        final byte[] secret = new byte[32];
        new Random(number).nextBytes(secret);
        return new SealKey(secret);
    }
}
