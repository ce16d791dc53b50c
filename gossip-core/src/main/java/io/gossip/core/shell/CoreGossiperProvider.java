package io.gossip.core.shell;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.GossiperConfiguration;
import io.gossip.NodeConfig;
import io.gossip.core.seal.SealKey;
import io.gossip.core.shell.system.Entropy;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.core.shell.system.SuspendWatch;
import io.gossip.core.shell.system.VeiledRandom;
import io.gossip.spi.GossiperProvider;
import io.gossip.spi.GossiperResources;
import io.gossip.spi.NodeOperations;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/** Makes gossipers over real clocks: nonces, choices and what must stay secret come from a generator seeded by the
 * system's entropy. */
public final class CoreGossiperProvider implements GossiperProvider {
    /** For ServiceLoader. */
    public CoreGossiperProvider() {}

    @Override
    public Gossiper create(final GossiperConfiguration configuration, final GossiperResources resources) {
        return create(configuration, resources, NodeOperations.none());
    }

    @Override
    public Gossiper create(
            final GossiperConfiguration configuration,
            final GossiperResources resources,
            final NodeOperations operations) {
        final NodeGossiper node = new NodeGossiper(
                configuration,
                resources,
                operations,
                new Surroundings(
                        SystemNanoClock.INSTANCE,
                        SystemEpochClock.INSTANCE,
                        new SuspendWatch(SystemEpochClock.INSTANCE, SuspendWatch.UPTIME),
                        CoreGossiperProvider::randomness));
        PeerViewResponder.give(node, operations.messageLimits().maxLength());
        if (operations.http().isPresent()) {
            node.answerHttp(operations.http().get());
        }
        return node;
    }

    @Override
    public String newKey() {
        final ByteBuffer secret = ByteBuffer.allocate(SealKey.SECRET_LENGTH);
        while (secret.hasRemaining()) {
            secret.putLong(Entropy.seed());
        }
        return new SealKey(secret.array()).text();
    }

    @Override
    public GossipStore createStore(final NodeConfig node, final OptionalLong generation) {
        return StandaloneStore.open(node, generation, randomness(), SystemEpochClock.INSTANCE);
    }

    private static RandomGenerator randomness() {
        return new VeiledRandom(Entropy.seed(), Entropy.seed());
    }
}
