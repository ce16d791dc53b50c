package io.gossip.spring;

import io.gossip.NodeHealth;
import io.gossip.NodeHealth.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How a node does, in the words of health indicators, which are those of both versions. */
record NodeCondition(NodeHealth health) {
    /** @return never DOWN for want of a quorum: a restart would not help */
    String status() {
        if (health.ready()) {
            return "UP";
        }
        return health.live() ? "OUT_OF_SERVICE" : "DOWN";
    }

    Map<String, Object> details() {
        final List<String> codes = health.problems().stream().map(Problem::code).toList();
        final Map<String, Object> details = new LinkedHashMap<>();
        details.put("summary", health.summary());
        details.put("problems", codes);
        return details;
    }
}
