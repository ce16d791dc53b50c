package io.gossip.cli.agent;

import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.core.monitoring.export.Json;
import java.util.List;
import java.util.Optional;

/**
 * Produces a notice when a node's readiness or problem codes change. A state must last for two checks, which hides the transient
 * problems of a joining node. Not thread-safe.
 */
final class HealthNotices {
    private final NodeId node;
    private State reported = new State(true, List.of());
    private State last = reported;

    /** The part of the health that is compared. It omits the message texts. */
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

    /** Returns the notice to print for the latest health, if any. */
    Optional<Notice> next(final NodeHealth health) {
        final State now = State.of(health);
        final boolean isChanged = now.equals(last) && !now.equals(reported);
        last = now;
        if (!isChanged) {
            return Optional.empty();
        }
        reported = now;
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
