package io.gossip.cli.agent;

import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.core.monitoring.export.Json;
import java.util.List;
import java.util.Optional;

/**
 * Says how a node does whenever something else is wrong than before. What is over with the next look is not told: while a node joins,
 * much is so for a moment. One thread.
 */
final class HealthNotices {
    private final NodeId node;
    private State told = new State(true, List.of());
    private State last = told;

    /** What is wrong, however it is worded now. */
    private record State(boolean isReady, List<String> codes) {
        static State of(final NodeHealth health) {
            return new State(
                    health.ready(),
                    health.problems().stream()
                            .map(NodeHealth.Problem::code)
                            .distinct()
                            .toList());
        }
    }

    HealthNotices(final NodeId node) {
        this.node = node;
    }

    /** @return what to print now that the node does like that */
    Optional<Notice> next(final NodeHealth health) {
        final State now = State.of(health);
        final boolean isNews = now.equals(last) && !now.equals(told);
        last = now;
        if (!isNews) {
            return Optional.empty();
        }
        told = now;
        return Optional.of(new Notice(
                health.summary(),
                Notice.event("health")
                        .put("node", node.value())
                        .put("live", health.live())
                        .put("ready", health.ready())
                        .put("summary", health.summary())
                        .put(
                                "problems",
                                health.problems().stream()
                                        .map(HealthNotices::json)
                                        .toList())));
    }

    private static Json json(final NodeHealth.Problem problem) {
        return Json.object()
                .put("code", problem.code())
                .put("fact", problem.fact())
                .put("remedy", problem.remedy());
    }
}
