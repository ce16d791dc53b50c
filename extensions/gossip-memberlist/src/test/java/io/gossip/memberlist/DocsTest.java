package io.gossip.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The Java of the docs is that of the examples here, and does what the pages say. */
@Timeout(60)
class DocsTest {
    private static final String ANYWHERE = "127.0.0.1:0";
    private static final NodeId FIRST = NodeId.of("node-1");
    private static final NodeId SECOND = NodeId.of("node-2");

    @Test
    @Tag("long")
    void shouldGetAnAnswerOfTheSeed() throws Exception {
        final MemberlistConfig config =
                MemberlistConfig.builder().name("seed").bind(ANYWHERE).build();
        final SerfListener listener = new SerfListener() {
            @Override
            public Optional<byte[]> onQuery(final String name, final byte[] payload) {
                return Optional.of(new byte[] {1});
            }
        };
        try (SerfNode seed = SerfNode.start(config, Map.of(), listener)) {
            Map<String, byte[]> answers = Map.of();
            // On a busy machine it may be late.
            while (answers.isEmpty()) {
                answers = SerfExample.takePart(ANYWHERE, seed.address(), new byte[0], new SerfListener() {});
            }
            assertEquals(Set.of("seed"), answers.keySet());
        }
    }

    /** The first has not moved yet, the second has. */
    @Test
    void shouldReadBothClustersAsOneWhileNodesMove() {
        final List<String> members = List.of("node-1", "node-2");
        try (GoNode first = MovingExample.joinOld("node-1", ANYWHERE, members, "primary", List.of());
                GoNode old = MovingExample.joinOld("node-2", ANYWHERE, members, "backup", List.of(first.address()));
                Gossiper node = gossiper("node-2")) {
            node.start(GossipStartConfiguration.alone());
            assertEquals(
                    Optional.of("backup"), first.store().value(SECOND, MovingExample.ROLE), "from the first moment on");
            MovingExample.write(old, node, "backup");
            assertEquals(Map.of(FIRST, "primary", SECOND, "backup"), MovingExample.read(old, node));

            try (Gossiper moved = gossiper("node-1")) {
                moved.start(GossipStartConfiguration.seeds(node.address()));
                moved.updateSelf(MovingExample.ROLE, "moved");
                assertTrue(
                        node.await(seen -> seen.value(FIRST, MovingExample.ROLE).isPresent(), Duration.ofSeconds(30)));
                assertEquals(Map.of(FIRST, "moved", SECOND, "backup"), MovingExample.read(old, node));
            }
        }
    }

    private static Gossiper gossiper(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .bind(ANYWHERE)
                .membershipMode(MembershipMode.OPEN)
                .expectedMembers(2)
                .build();
    }

    /** The sender does not gossip the message, so it reaches the receiver only through the relay. */
    @Test
    void shouldRelayAMessageToOtherMembers() throws InterruptedException {
        final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
        final MessageListener listener = new MessageListener() {
            @Override
            public void onMessage(final byte[] message) {
                received.add(message);
            }
        };
        try (MemberlistNode relay = Relay.start(config("relay"));
                MemberlistNode sender = MemberlistNode.start(config("sender"), new byte[0], new MessageListener() {});
                MemberlistNode receiver = MemberlistNode.start(config("receiver"), new byte[0], listener)) {
            assertEquals(1, sender.join(List.of(relay.address())));
            assertEquals(1, receiver.join(List.of(relay.address())));
            byte[] relayed = null;
            // Gossip may miss a member, and the relay ignores a repeated message.
            for (int attempt = 0; relayed == null; attempt++) {
                sender.send("relay", ByteBuffer.allocate(1_024).putInt(attempt).array());
                relayed = received.poll(1, TimeUnit.SECONDS);
            }
            assertEquals(1_024, relayed.length);
        }
    }

    /** Reflection keeps accessors out of the page's listing. {@code BroadcastQueueTest} checks the bound of the queued copies. */
    @Test
    void shouldRememberOnlyTheLatestShortMessages() throws ReflectiveOperationException {
        final Relay relay = new Relay();
        try (MemberlistNode node = MemberlistNode.start(config("relay"), new byte[0], relay)) {
            relayField("node").set(relay, node);
            node.submit((swim, nowNs) -> {
                for (int i = 0; i < 10_100; i++) {
                    relay.onMessage(ByteBuffer.allocate(4).putInt(i).array());
                }
                relay.onMessage(new byte[1_025]);
            });
        }
        final Set<?> seen = (Set<?>) relayField("seen").get(relay);
        assertEquals(10_000, seen.size());
        assertEquals(ByteBuffer.allocate(4).putInt(0, 100), seen.iterator().next());
    }

    private static Field relayField(final String name) throws NoSuchFieldException {
        final Field field = Relay.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static MemberlistConfig config(final String name) {
        return MemberlistConfig.builder().name(name).bind(ANYWHERE).build();
    }
}
