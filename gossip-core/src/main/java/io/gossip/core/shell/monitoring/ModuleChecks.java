package io.gossip.core.shell.monitoring;

import io.gossip.core.node.GossipNode;
import io.gossip.core.shell.system.Upkeep;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Runs the checks with which modules watch their own threads. They share the node's duty cycles, and cause no wake-up of their own. */
public final class ModuleChecks implements Upkeep {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<BooleanSupplier> checks = new CopyOnWriteArrayList<>();
    private long dueNs = Long.MIN_VALUE;

    /** Adds a check, which is repeated until it returns false. Thread-safe. */
    public void add(final BooleanSupplier check) {
        checks.add(check);
    }

    @Override
    public int run(final GossipNode node, final long nowNs) {
        if (nowNs >= dueNs) {
            dueNs = nowNs + INTERVAL_NS;
            for (int i = checks.size() - 1; i >= 0; i--) {
                if (!checks.get(i).getAsBoolean()) {
                    checks.remove(i);
                }
            }
        }
        return 0;
    }

    @Override
    public long deadlineNs() {
        return Long.MAX_VALUE;
    }
}
