package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.gossip.GossipIntervals;
import io.gossip.GossipKeys;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.jqwik.DriverFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole nodes over Aeron, in one JVM. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class AeronClusterTest {
    private static final StoreKey<String> LOAD = StoreKey.utf8("load");
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final String DRIVER_THREAD = "driver-conductor";

    @DriverFolder
    private Path folder;

    private final List<Gossiper> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(Gossiper::close);
    }

    private Gossiper start(final String option, final Path directory, final String... keys) {
        final GossiperBuilder builder = Gossiper.builder()
                .nodeId("n" + nodes.size())
                .bind(new NodeAddress("127.0.0.1", 0))
                .transport("aeron")
                .transportOption(option, directory.toString())
                .transportOption("driverTimeoutMs", "10000")
                .membershipMode(MembershipMode.OPEN)
                .intervals(GossipIntervals.lan());
        final Gossiper node = (keys.length > 0 ? builder.keys(keys) : builder).build();
        node.start(
                nodes.isEmpty()
                        ? GossipStartConfiguration.alone()
                        : GossipStartConfiguration.seeds(nodes.get(0).address()));
        nodes.add(node);
        return node;
    }

    private void until(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(LOOK_NS);
            if (System.nanoTime() > deadlineNs) {
                fail(what + ", not in time, counters=" + nodes.get(0).counters());
            }
        }
    }

    private boolean allSeeAllUp() {
        return nodes.stream()
                .allMatch(one -> one.view().members().size() == nodes.size()
                        && one.view().members().values().stream().allMatch(member -> member.status() == NodeStatus.UP));
    }

    private boolean allHave(final NodeId owner, final String value) {
        return nodes.stream().allMatch(node -> node.value(owner, LOAD).equals(Optional.of(value)));
    }

    private static long driverThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains(DRIVER_THREAD))
                .count();
    }

    private long directories() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(Files::isDirectory).count();
        }
    }

    @Test
    @Tag("long")
    @Tag("platform")
    void shouldConvergeWithSixteenNodesOnOneDriver() throws IOException {
        final long threadsBefore = driverThreads();
        for (int i = 0; i < 16; i++) {
            start("embeddedDirectory", folder);
        }
        until("membership", this::allSeeAllUp);
        assertEquals(threadsBefore, driverThreads(), "the nodes' threads run the driver");
        assertEquals(1, directories());
        for (final Gossiper node : nodes) {
            node.updateSelf(LOAD, "of " + node.nodeId().value());
        }
        until(
                "values",
                () -> nodes.stream()
                        .allMatch(owner ->
                                allHave(owner.nodeId(), "of " + owner.nodeId().value())));
        closeAll();
        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(List.of(), left.toList());
        }
    }

    /** All users of the machine may see what such a driver carries, so these nodes have a key. */
    @Test
    void shouldBeWholeAgainWhenAnExternalDriverIsBack() {
        final String key = GossipKeys.newKey();
        try (DriverProcess driver = new DriverProcess(folder.resolve("driver"))) {
            driver.start();
            for (int i = 0; i < 4; i++) {
                start("aeronDirectory", folder.resolve("driver"), key);
            }
            until("membership", this::allSeeAllUp);
            until(
                    "all have shown that they have the key",
                    () -> nodes.stream()
                            .allMatch(
                                    node -> node.keys().uses().get(0).holders().size() == nodes.size()));
            final NodeId writer = nodes.get(0).nodeId();
            nodes.get(0).updateSelf(LOAD, "before");
            until("values", () -> allHave(writer, "before"));
            driver.kill();
            nodes.get(0).updateSelf(LOAD, "meanwhile");
            until("loss", () -> nodes.stream().allMatch(node -> node.counters().get("transport drivers lost") > 0));
            nodes.forEach(
                    node -> assertEquals(Optional.of("meanwhile"), nodes.get(0).value(writer, LOAD)));
            driver.start();
            until("membership", this::allSeeAllUp);
            until("values", () -> allHave(writer, "meanwhile"));
        }
    }
}
