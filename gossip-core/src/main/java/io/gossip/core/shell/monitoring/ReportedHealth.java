package io.gossip.core.shell.monitoring;

import io.gossip.NodeHealth;
import io.gossip.NodeHealth.Problem;
import io.gossip.core.monitoring.health.HealthEvaluator;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Combines a node's own health with the problems and readiness delays that modules and the application report. Thread-safe. */
public final class ReportedHealth implements Supplier<NodeHealth> {
    /** Further problems of a source are dropped. */
    static final int MAX_PER_SOURCE = 32;

    private final Supplier<NodeHealth> own;
    private final Map<String, List<Problem>> bySource = new ConcurrentSkipListMap<>();
    private final Map<String, String> readinessDelays = new ConcurrentSkipListMap<>();
    private volatile List<Problem> reported = List.of();

    public ReportedHealth(final Supplier<NodeHealth> own) {
        this.own = own;
    }

    public synchronized void replace(final String source, final List<Problem> problems) {
        Arguments.notNull(source, "source");
        final List<Problem> shown = new ArrayList<>();
        for (final Problem problem : Arguments.copyOf(problems, "problems")) {
            if (shown.size() < MAX_PER_SOURCE) {
                shown.add(new Problem(
                        PlainText.of(problem.code()), PlainText.of(problem.fact()), PlainText.of(problem.remedy())));
            }
        }
        if (shown.isEmpty()) {
            bySource.remove(source);
        } else {
            bySource.put(source, List.copyOf(shown));
        }
        final List<Problem> all = new ArrayList<>();
        for (final List<Problem> ofSource : bySource.values()) {
            all.addAll(ofSource);
        }
        reported = List.copyOf(all);
    }

    /** Returns the problems of all sources. The same object is returned until one of them reports again. */
    public List<Problem> reported() {
        return reported;
    }

    public void delayReadiness(final String source, final String reason) {
        Arguments.notNull(source, "source");
        if (Arguments.notNull(reason, "reason").isEmpty()) {
            readinessDelays.remove(source);
        } else {
            readinessDelays.put(source, PlainText.of(reason));
        }
    }

    /** Returns the combined health. The summary names a module's problem only if the node has none of its own. */
    @Override
    public NodeHealth get() {
        final NodeHealth health = own.get();
        final List<Problem> all = new ArrayList<>(health.problems());
        all.addAll(reported);
        final Iterator<String> delays = readinessDelays.values().iterator();
        if (health.ready() && delays.hasNext()) {
            return new NodeHealth(health.live(), false, HealthEvaluator.NOT_READY + delays.next() + '.', all);
        }
        if (all.size() == health.problems().size()) {
            return health;
        }
        final Problem first = all.get(0);
        final boolean isSilent = health.ready() && health.problems().isEmpty();
        final String summary = isSilent ? "Ready, but " + first.fact() + "; " + first.remedy() + '.' : health.summary();
        return new NodeHealth(health.live(), health.ready(), summary, all);
    }

    /** Returns whether only a module keeps the node from being ready. */
    boolean isWaitingForModule() {
        return !readinessDelays.isEmpty() && own.get().ready();
    }
}
