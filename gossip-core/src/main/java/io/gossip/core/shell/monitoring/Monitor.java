package io.gossip.core.shell.monitoring;

import io.gossip.CountersFileException;
import io.gossip.GossipException;
import io.gossip.GossiperConfiguration;
import io.gossip.NodeCounter;
import io.gossip.NodeHealth;
import io.gossip.core.shell.counters.CountersFile;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochClock;

/**
 * What others see of a node's counters, from its making to its close. The file is a copy that the protocol thread makes once a
 * second, some 100 numbers without a system call: so it stands still when that thread does, and says since when. JMX reads
 * the counters themselves.
 */
public final class Monitor implements AutoCloseable {
    private static final long SPACING_NS = TimeUnit.SECONDS.toNanos(1);

    /** So many problems leave room for the counters; they are the worst. */
    private static final int MAX_PROBLEMS = 8;

    private final Supplier<Map<String, Long>> counters;
    private final Supplier<NodeHealth> health;
    private final EpochClock clock;
    private final CountersFile file;
    private final Registration bean;
    private boolean hasCopied;
    private volatile boolean isGivenUp;
    private long copiedNs;

    /** Something that can be taken back. */
    interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    private Monitor(
            final Supplier<Map<String, Long>> counters,
            final Supplier<NodeHealth> health,
            final EpochClock clock,
            final CountersFile file,
            final Registration bean) {
        this.counters = counters;
        this.health = health;
        this.clock = clock;
        this.file = file;
        this.bean = bean;
    }

    /**
     * @param configuration says what is asked for
     * @param clock epoch milliseconds, for display
     * @param counters values by label; called by the protocol thread and by those of JMX
     * @param health what is wrong, for the file; called by the protocol thread
     * @return shows them from now on
     * @throws CountersFileException when the file cannot be made
     * @throws GossipException when there is no JMX, or a node of that name is registered
     */
    public static Monitor open(
            final GossiperConfiguration configuration,
            final EpochClock clock,
            final Supplier<Map<String, Long>> counters,
            final Supplier<NodeHealth> health) {
        // First the one that leaves nothing behind when the other fails.
        final Registration bean = configuration.jmx() ? register(configuration, counters) : null;
        try {
            final CountersFile file = configuration.countersFile().isPresent()
                    ? CountersFile.create(
                            configuration.countersFile().get(),
                            configuration.node().nodeId(),
                            clock.time())
                    : null;
            final Monitor monitor = new Monitor(counters, health, clock, file, bean);
            monitor.describe();
            monitor.copy(0);
            return monitor;
        } catch (final RuntimeException | Error e) {
            if (bean != null) {
                bean.close();
            }
            throw e;
        }
    }

    private static Registration register(
            final GossiperConfiguration configuration, final Supplier<Map<String, Long>> counters) {
        try {
            return CountersBean.register(
                    configuration.node().clusterId(), configuration.node().nodeId(), counters);
        } catch (final NoClassDefFoundError e) {
            throw new GossipException(
                    "jmx needs the module java.management, add --add-modules java.management, jmx=true", e);
        }
    }

    private void describe() {
        if (file != null) {
            for (final NodeCounter counter : NodeCounter.values()) {
                file.add(counter.id(), counter.label(), counter.isGauge());
            }
        }
    }

    /**
     * A duty cycle is over. Protocol thread only.
     *
     * @param nowNs the present, monotonic
     */
    public void onCycle(final long nowNs) {
        if (file != null && (!hasCopied || nowNs - copiedNs >= SPACING_NS)) {
            hasCopied = true;
            copiedNs = nowNs;
            copy(clock.time());
        }
    }

    /** The run is over: the last values stay, and are known to be the last. Protocol thread only. */
    public void onEnd() {
        hasCopied = false;
        copy(0);
    }

    private void copy(final long heartbeatMs) {
        if (file == null || isGivenUp) {
            return;
        }
        final Map<String, Long> values = counters.get();
        values.keySet().stream().filter(RoundTrips::isOne).forEach(label -> file.add(RoundTrips.TYPE_ID, label, true));
        health.get().problems().stream().limit(MAX_PROBLEMS).map(Monitor::label).forEach(label -> {
            file.add(CountersFile.PROBLEM, label, true);
            values.put(label, 1L);
        });
        if (!file.copy(values, heartbeatMs)) {
            isGivenUp = true;
            file.close();
            System.getLogger("io.gossip")
                    .log(
                            Level.WARNING,
                            "the counters file was truncated or its disk failed, so it is no longer updated");
        }
    }

    private static String label(final NodeHealth.Problem problem) {
        return CountersFile.PROBLEM_PREFIX + problem.code() + ": " + problem.fact() + "; " + problem.remedy();
    }

    /** Takes the file and the bean away. Idempotent. */
    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
        if (bean != null) {
            bean.close();
        }
    }
}
