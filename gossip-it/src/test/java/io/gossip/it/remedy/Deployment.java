package io.gossip.it.remedy;

import static org.awaitility.Awaitility.await;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.it.TransportUnderTest;
import io.gossip.jqwik.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The nodes of one row of the table, on loopback behind a {@link Firewall}. Unless the row changes that, they are the MANAGED members a, b
 * and c, and a is the only seed. Not thread-safe.
 */
final class Deployment implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final StoreKey<String> KEY = StoreKey.utf8("recovered");

    final TransportUnderTest transport;
    final Path folder;
    final Firewall firewall = new Firewall();
    private final Map<String, NodeAddress> addresses = new TreeMap<>();
    private final Map<String, Gossiper> nodes = new TreeMap<>();
    private Consumer<GossiperBuilder> common = node -> node.members("a", "b", "c");

    Deployment(final TransportUnderTest transport, final Path folder) {
        this.transport = transport;
        this.folder = folder;
    }

    /** Replaces the settings that all nodes share, from their next start on. */
    void configure(final Consumer<GossiperBuilder> settings) {
        common = settings;
    }

    /** Returns the address of a node. No process listens at that of a name which is never started. */
    NodeAddress address(final String name) {
        return addresses.computeIfAbsent(name, unknown -> new NodeAddress("127.0.0.1", FreePorts.next()));
    }

    Gossiper node(final String name) {
        return nodes.get(name);
    }

    /** Starts or restarts nodes with the correct settings. */
    void start(final String... names) {
        for (final String name : names) {
            start(name, node -> {});
        }
    }

    /** Starts or restarts a node with a mistake in its settings. */
    void start(final String name, final Consumer<GossiperBuilder> mistake) {
        start(name, mistake, name.equals("a") ? List.of() : List.of(address("a")));
    }

    void start(final String name, final Consumer<GossiperBuilder> mistake, final List<NodeAddress> seeds) {
        kill(name);
        final GossiperBuilder builder = transport
                .select(Gossiper.node(name), folder)
                .transportProvider(firewall.provider(transport.transportName()))
                .clusterId("shop")
                .bind(address(name))
                .joinTime(Duration.ZERO)
                .leaveAtClose(Duration.ZERO);
        common.accept(builder);
        mistake.accept(builder);
        final Gossiper node = builder.build();
        nodes.put(name, node);
        node.start(GossipStartConfiguration.seeds(seeds.toArray(NodeAddress[]::new)));
    }

    void kill(final String... names) {
        for (final String name : names) {
            if (nodes.containsKey(name)) {
                nodes.remove(name).close();
            }
        }
    }

    /** Drops all packets from the first nodes to the second ones. A name is one letter. */
    void block(final String senders, final String receivers) {
        final List<Integer> from = ports(senders);
        final List<Integer> to = ports(receivers);
        firewall.add((fromPort, toPort, lane, length) -> from.contains(fromPort) && to.contains(toPort));
    }

    void partition(final String side, final String otherSide) {
        block(side, otherSide);
        block(otherSide, side);
    }

    private List<Integer> ports(final String names) {
        return names.chars()
                .mapToObj(name -> address(Character.toString(name)).port())
                .toList();
    }

    /** Waits until the summary of a node contains the phrases in this order, and returns it. */
    String awaitSummary(final String name, final String... phrases) {
        final String[] summary = new String[1];
        awaitThat(name + " reports " + List.of(phrases), () -> {
            summary[0] = node(name).health().summary();
            int index = 0;
            for (int i = 0; i < phrases.length && index >= 0; i++) {
                index = summary[0].indexOf(phrases[i], index);
            }
            return index >= 0;
        });
        return summary[0];
    }

    /** Waits until all running nodes are ready, and each has a new value of all others. */
    void awaitHealthy() {
        final String value = Long.toString(System.nanoTime());
        nodes.values().forEach(node -> node.updateSelf(KEY, value));
        final List<NodeId> ids = nodes.values().stream().map(Gossiper::nodeId).toList();
        awaitThat(
                "all nodes are ready and exchange values",
                () -> nodes.values().stream()
                        .allMatch(node -> node.health().ready()
                                && ids.stream()
                                        .allMatch(id ->
                                                value.equals(node.values(KEY).get(id)))));
    }

    boolean areReady(final String... names) {
        return Stream.of(names).allMatch(name -> node(name).health().ready());
    }

    void awaitThat(final String description, final BooleanSupplier condition) {
        try {
            await().pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .atMost(TIMEOUT)
                    .until(condition::getAsBoolean);
        } catch (final ConditionTimeoutException e) {
            final StringBuilder message = new StringBuilder("timed out waiting until " + description);
            nodes.forEach((name, node) -> message.append("\n" + name + " at " + node.address() + ": " + node.health()));
            throw new AssertionError(message.toString(), e);
        }
    }

    @Override
    public void close() {
        nodes.values().forEach(Gossiper::close);
    }
}
