package io.gossip.sizing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import io.gossip.services.Places;
import io.gossip.services.Services;
import io.gossip.simulation.Seeds;
import io.gossip.sizing.MeteredNode.Cost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Prints the cost of one node in a large cluster, for "Sizing" in docs/results.md, first without and then with the modules. It asserts
 * results, traffic and garbage. CPU time and memory depend on the machine, and are only printed.
 */
@Tag("long")
@Isolated("measures the memory of the JVM")
class LargeClusterSimulation {
    private static final int MEMBERS = Integer.getInteger("sizing.members", Seeds.usualOrFull(1_000, 5_000));
    private static final int REPETITIONS = Integer.getInteger("sizing.repetitions", 3);
    private static final int SHARDS_EACH = 2;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration DETECTION_TIME = Duration.ofMillis(250);

    /** As in a cluster of any size. */
    private static final int MAX_IDLE_BYTES_PER_SECOND = 500;
    /** A view has an object of 56 bytes and a map entry of 40 bytes for each member. */
    private static final int VIEW_BYTES_PER_MEMBER = 96;

    private final List<NodeId> killed = new ArrayList<>();
    private final List<String> leaseCalls = new ArrayList<>();
    private MeteredNode real;
    private Gossiper gossiper;

    @ParameterizedTest
    @EnumSource(MembershipMode.class)
    void shouldFollowThousandsOfMembersAtLittleCost(final MembershipMode mode) throws ReflectiveOperationException {
        real = new MeteredNode(mode, MEMBERS, SHARDS_EACH);
        gossiper = real.node.gossiper();
        final JvmMemory before = JvmMemory.used();
        System.out.println(MEMBERS + " members, " + mode + ", join: " + real.measure(1, this::join));
        real.run(Duration.ofSeconds(40));
        System.out.println("  memory: " + before.growthPerNode(1));

        final Cost idle = measure("idle, each second", () -> real.run(SECOND));
        assertTrue(idle.sentBytes() <= MAX_IDLE_BYTES_PER_SECOND, idle::toString);
        final Cost changes = measureChanges();
        assertTrue(
                changes.allocatedBytes() < (long) VIEW_BYTES_PER_MEMBER * MEMBERS, "a view was composed: " + changes);
        assertLogged("member left", MEMBERS - 1);

        System.out.println("with services, placement and " + MEMBERS * SHARDS_EACH + " shards");
        Services.of(gossiper).offer(Puppet.SERVICE, 8080);
        final Places places = Places.of(gossiper, Puppet.PLACEMENT, 2);
        places.join();
        offerShards();
        real.run(Duration.ofSeconds(10));
        System.out.println("  memory: " + before.growthPerNode(1));
        measure("idle, each second", () -> real.run(SECOND));
        assertEquals(List.of("begin", "begin"), leaseCalls);
        assertEquals(List.of(), gossiper.health().problems());
        measureChanges();

        assertEquals(killed, real.failed);
        assertEquals(MEMBERS, gossiper.view().up().size());
        assertEquals(MEMBERS, Services.of(gossiper).instances(Puppet.SERVICE).size());
        assertEquals(2, places.members("key").size());
    }

    private void join() {
        real.node.runAfter(
                Duration.ZERO,
                () -> real.node.node().join(List.of(real.puppets.all.get(0).address), real.node.nanoTime()));
        real.run(Duration.ofSeconds(5));
        assertEquals(MEMBERS - 1, gossiper.values(StoreKey.bytes(Puppet.LOAD)).size());
    }

    private void offerShards() {
        Duties.of(gossiper, MeteredNode.ID).offer(Puppet.DUTY, MEMBERS * SHARDS_EACH, new Duty() {
            @Override
            public void begin(final Term term) {
                leaseCalls.add("begin");
            }

            @Override
            public void end(final Term term) {
                leaseCalls.add("end");
            }
        });
    }

    /** Returns the cost of a restart. */
    private Cost measureChanges() {
        measure("1,000 writes in a second", () -> {
            for (int i = 0; i < 1_000; i++) {
                real.puppets.write();
                real.run(Duration.ofMillis(1));
            }
        });
        measure("a crash and a restart in two seconds", () -> {
            final Puppet puppet = real.puppets.anyUp();
            killed.add(puppet.id);
            real.puppets.kill(puppet);
            real.run(DETECTION_TIME);
            real.puppets.declareDead(puppet);
            restartAfter(SECOND.minus(DETECTION_TIME), puppet);
        });
        return measure("a leave and a restart in two seconds", () -> {
            final Puppet puppet = real.puppets.anyUp();
            real.puppets.stop(puppet);
            restartAfter(SECOND, puppet);
        });
    }

    private void restartAfter(final Duration delay, final Puppet puppet) {
        real.run(delay);
        real.puppets.restart(puppet);
        real.run(SECOND);
    }

    /** The first half of the repetitions warms up the compiler. */
    private Cost measure(final String what, final Runnable action) {
        real.measure(REPETITIONS, action);
        final Cost cost = real.measure(REPETITIONS, action);
        System.out.println("  " + what + ": " + cost);
        return cost;
    }

    private void assertLogged(final String keyword, final int up) {
        assertTrue(
                real.logLines.stream().anyMatch(line -> line.startsWith(keyword) && line.contains(" up=" + up + " ")),
                real.logLines::toString);
    }
}
