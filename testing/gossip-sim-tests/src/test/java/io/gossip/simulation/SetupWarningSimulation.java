package io.gossip.simulation;

import static io.gossip.ClusterDomainState.ACTIVE;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.MembershipMode;
import io.gossip.QuorumProvider;
import io.gossip.duties.Duties;
import io.gossip.sim.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Setups that work for now, but are unsafe, cause one warning and no health problem. The first letter of an id is its group. */
@Isolated("adds a handler to the shared logger")
class SetupWarningSimulation {
    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level level = logger.getLevel();
    private final List<String> warnings = new ArrayList<>();
    private final Handler handler = new StreamHandler() {
        @Override
        public synchronized void publish(final LogRecord line) {
            warnings.add(line.getMessage());
        }
    };

    @BeforeEach
    void listen() {
        logger.setLevel(Level.WARNING);
        logger.addHandler(handler);
    }

    @AfterEach
    void restoreTheLogger() {
        logger.removeHandler(handler);
        logger.setLevel(level);
    }

    private long count(final String start, final String node, final String remedy) {
        return warnings.stream()
                .filter(line -> line.startsWith(start) && line.contains("node=" + node) && line.contains(remedy))
                .count();
    }

    @Test
    void shouldWarnWhenAVoterMayVoteBesideASeparateGroup() {
        final List<String> ids = List.of("a0", "a1", "a2", "b0", "b1", "b2");
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(ids.toArray(String[]::new))
                .seedNodes(ids.size())
                .start();
        // A partition defeats the check, as earlier releases had none.
        cluster.partition("a0", "a1", "a2");
        ids.forEach(id -> Duties.of(cluster.node(id).gossiper(), id.charAt(0) + "[0-2]"));
        cluster.run(ofSeconds(15));
        cluster.heal();
        cluster.run(ofSeconds(30));
        warnings.clear();

        cluster.crash("a0");
        cluster.restart("a0");
        Duties.of(cluster.node("a0").gossiper(), "a[0-2]");
        cluster.run(ofSeconds(70));
        assertTrue(cluster.node("a0").gossiper().health().ready());
        assertEquals(1, count("voters differ,", "a0", "configure the same voters"), warnings::toString);
    }

    @ParameterizedTest
    @CsvSource({"OPEN, 1", "MANAGED, 0"})
    void shouldWarnOnceWhenADomainBecomesInactiveInOpenMembership(final MembershipMode mode, final int expected) {
        final Map<String, ClusterDomainState> both = Map.of("a", ACTIVE, "b", ACTIVE);
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes("a0", "a1", "b0")
                .membershipMode(mode)
                .configure(config -> config.quorumProvider(QuorumProvider.failureDomains()))
                .beforeStart((all, node) -> {
                    node.updateSelfClusterDomain(node.config().nodeId().value().substring(0, 1));
                    node.updateClusterDomainsActiveMap(both);
                })
                .start();
        cluster.run(ofSeconds(5));
        assertEquals(List.of(), warnings);

        for (final Map<String, ClusterDomainState> map : List.of(Map.of("a", ACTIVE), both, Map.of("a", ACTIVE))) {
            cluster.nodes().forEach(node -> node.gossiper().updateClusterDomainsActiveMap(map));
            cluster.run(ofSeconds(1));
        }
        for (final String id : List.of("a0", "b0")) {
            assertEquals(expected, count("setting in doubt, membershipMode=", id, "MANAGED"), warnings::toString);
        }
        assertFalse(cluster.node("a0").gossiper().health().toString().contains("MANAGED"));
    }

    @Test
    void shouldWarnWhenAnOpenNodeStartsOnStandby() {
        VirtualCluster.builder()
                .nodes("b0")
                .configure(config -> config.quorumProvider(QuorumProvider.failureDomains()))
                .beforeStart((all, node) -> {
                    node.updateSelfClusterDomain("b");
                    node.updateClusterDomainsActiveMap(Map.of("a", ACTIVE));
                })
                .start()
                .run(ofSeconds(1));
        assertEquals(1, count("setting in doubt,", "b0", "MANAGED"), warnings::toString);
    }
}
