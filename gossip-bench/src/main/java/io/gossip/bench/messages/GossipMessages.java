package io.gossip.bench.messages;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MessageLimits;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.bench.ping.NodeVariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;

/** Three nodes of this library. */
final class GossipMessages implements MessageCluster {
    private static final Topic<byte[]> EVENT = Topic.bytes("event");
    private static final Question<byte[], byte[]> ECHO = Question.of(Topic.bytes("echo"), EVENT.codec());

    private final List<Gossiper> nodes = new ArrayList<>();
    private final AtomicLongArray received = new AtomicLongArray(NODES);

    GossipMessages(final NodeVariant variant, final boolean raisesLimits) {
        for (int i = 0; i < NODES; i++) {
            final int index = i;
            final GossiperBuilder builder = variant.builder(index);
            if (raisesLimits) {
                builder.byteBudget(1 << 28)
                        .maxByteBudget(1 << 30)
                        .messageLimits(MessageLimits.defaults()
                                .withEventSlots(1_000)
                                .withEventBytes(1 << 20)
                                .withBytesPerSecond(1 << 30));
            }
            final Gossiper node = builder.build();
            nodes.add(node);
            if (index == 0) {
                node.start();
            } else {
                node.messenger().answer(ECHO, request -> request.answer(request.value()));
                node.messenger().subscribe(EVENT, event -> received.incrementAndGet(index));
                node.start(nodes.get(0).address());
            }
        }
        for (final Gossiper node : nodes) {
            node.await(store -> store.view().quorum().up() == NODES, Duration.ofMinutes(1));
        }
    }

    @Override
    public void publish(final byte[] payload) {
        nodes.get(0).publishBlocking(EVENT, payload, TIMEOUT);
    }

    @Override
    public long receivedEvents() {
        return Math.min(received.get(1), received.get(2));
    }

    @Override
    public CompletableFuture<?> ask(final byte[] payload) {
        return nodes.get(0).messenger().ask(nodes.get(1).nodeId(), ECHO, payload, TIMEOUT);
    }

    @Override
    public void close() {
        nodes.forEach(Gossiper::close);
    }
}
