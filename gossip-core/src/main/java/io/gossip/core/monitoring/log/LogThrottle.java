package io.gossip.core.monitoring.log;

import io.gossip.GossipEvent;
import io.gossip.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Lets each kind of line about a node through once a minute, and counts the others. Of what was held back the last that says how
 * things stand is let through in the end, so that the log is right about a node that came and went. One thread.
 */
final class LogThrottle {
    static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    /** Of more nodes than that in a minute it forgets the oldest: strangers can make up names. */
    private static final int MAX_NODES = 4_096;

    private final Map<NodeId, Lines> byNode = new LinkedHashMap<>();

    /** A line that is due, and how many others of its kind had none. */
    record Due(LineKind kind, GossipEvent event, int again) {}

    /** What was said of one node. */
    private static final class Lines {
        private final Map<LineKind, Long> toldNs = new EnumMap<>(LineKind.class);
        private final Map<LineKind, Integer> withheld = new EnumMap<>(LineKind.class);
        private Due last;

        boolean isFree(final LineKind kind, final long nowNs) {
            final Long told = toldNs.get(kind);
            return told == null || nowNs - told >= MINUTE_NS;
        }

        long freeNs(final LineKind kind) {
            return toldNs.get(kind) + MINUTE_NS;
        }

        int tell(final LineKind kind, final long nowNs) {
            toldNs.put(kind, nowNs);
            final Integer count = withheld.remove(kind);
            return count == null ? 0 : count;
        }
    }

    /** @return how many of that kind had no line since the last one, or -1 when this one has none, either */
    int admit(final LineKind kind, final GossipEvent event, final long nowNs) {
        final Lines lines = byNode.computeIfAbsent(event.node(), node -> new Lines());
        if (byNode.size() > MAX_NODES) {
            final Iterator<NodeId> oldest = byNode.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        if (lines.isFree(kind, nowNs)) {
            lines.last = kind.isLasting() ? null : lines.last;
            return lines.tell(kind, nowNs);
        }
        lines.withheld.merge(kind, 1, Integer::sum);
        lines.last = kind.isLasting() ? new Due(kind, event, 0) : lines.last;
        return -1;
    }

    /** @return lines that were held back, and are due now */
    List<Due> take(final long nowNs) {
        final List<Due> due = new ArrayList<>();
        for (final Iterator<Lines> all = byNode.values().iterator(); all.hasNext(); ) {
            final Lines lines = all.next();
            final Due last = lines.last;
            if (last != null && lines.isFree(last.kind(), nowNs)) {
                lines.last = null;
                // It was counted itself.
                due.add(new Due(last.kind(), last.event(), lines.tell(last.kind(), nowNs) - 1));
            } else if (last == null && lines.toldNs.keySet().stream().allMatch(kind -> lines.isFree(kind, nowNs))) {
                all.remove();
            }
        }
        return due;
    }

    /** @return when {@link #take} is due */
    long dueNs() {
        long earliestNs = Long.MAX_VALUE;
        for (final Lines lines : byNode.values()) {
            if (lines.last != null) {
                earliestNs = Math.min(earliestNs, lines.freeNs(lines.last.kind()));
            }
        }
        return earliestNs;
    }
}
