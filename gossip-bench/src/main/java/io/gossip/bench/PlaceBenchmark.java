package io.gossip.bench;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.GarbageFree;
import io.gossip.services.Places;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Looks up the member on which a key is placed. The keys have been looked up before, and the baseline is a map of the results. */
@GarbageFree
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class PlaceBenchmark {
    private static final int KEYS = 1 << 10;

    /** A placement that all members have joined, and its keys. */
    @State(Scope.Thread)
    public static class Joined {
        @Param({"50"})
        public int nodes;

        final String[] keys = new String[KEYS];
        final Map<String, NodeId> map = new HashMap<>();
        Places places;
        int next;

        @Setup(Level.Trial)
        public void setUp() {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(nodes).seed(1).start();
            cluster.nodes()
                    .forEach(node -> cluster.write(node.id().value(), StoreKey.utf8("gossip.place:accounts"), "1000"));
            places = Places.of(cluster.node("n1"), "accounts", 2);
            places.join();
            cluster.await("all have joined", () -> places.shares().size() == nodes, Duration.ofMinutes(1));
            for (int i = 0; i < KEYS; i++) {
                keys[i] = "account " + i;
                map.put(keys[i], places.members(keys[i]).get(0));
            }
        }

        @TearDown(Level.Trial)
        public void check() {
            final long unchanged = Stream.of(keys)
                    .filter(key -> places.members(key).get(0).equals(map.get(key)))
                    .count();
            BenchmarkChecks.equal(KEYS, unchanged, "unchanged placements");
        }

        String key() {
            next = next + 1 & KEYS - 1;
            return keys[next];
        }
    }

    @Benchmark
    public NodeId find(final Joined joined) {
        return joined.places.members(joined.key()).get(0);
    }

    @Benchmark
    @Baseline("map")
    public NodeId map(final Joined joined) {
        return joined.map.get(joined.key());
    }
}
