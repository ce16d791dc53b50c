package io.gossip.simulation;

import io.gossip.NodeHealth;
import io.gossip.sim.VirtualCluster;
import java.util.List;

/** Reads the problems that the nodes of a virtual cluster report. */
final class Problems {
    private Problems() {}

    static List<String> codes(final VirtualCluster cluster, final String id) {
        return cluster.node(id).gossiper().health().problems().stream()
                .map(NodeHealth.Problem::code)
                .toList();
    }

    /** Returns the fact and the remedy of a node's problem, and fails if the node does not report it. */
    static String text(final VirtualCluster cluster, final String id, final String code) {
        return cluster.node(id).gossiper().health().problems().stream()
                .filter(problem -> problem.code().equals(code))
                .map(problem -> problem.fact() + "; " + problem.remedy())
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError(id + " does not report " + code + ", only " + codes(cluster, id)));
    }
}
