package io.gossip.spring;

import io.gossip.NodeHealth;
import io.gossip.NodeHealth.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Maps a node's health to the status and details of a health indicator, for Spring Boot 3 and 4. */
record HealthStatusMapper(NodeHealth health) {
    /** A lost quorum is never reported as DOWN, because a restart would not help. */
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
