package io.gossip.core.shell.monitoring;

import io.gossip.ClusterView;
import io.gossip.NodeAddress;
import io.gossip.NodeHealth.Problem;
import io.gossip.core.node.GossipNode;
import io.gossip.core.shell.system.Upkeep;
import io.gossip.core.task.TimedTask;
import io.gossip.spi.Transport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Copies the problems of a transport into the node's health. It sets no deadline, so it never wakes the node. Protocol thread only. */
public final class TransportProblems implements Upkeep {
    private static final String SOURCE = "io.gossip.transport";
    private static final String PACKETS_TOO_LONG = "packets-too-long";
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RETENTION_NS = TimeUnit.MINUTES.toNanos(1);

    private final Transport transport;
    private final ReportedHealth health;
    private List<Problem> shown = List.of();
    private Problem oversizedOrNull;
    private long oversizedNs;
    private long nextNs = Long.MIN_VALUE;

    /** Creates the task for one run of a node. */
    public TransportProblems(final Transport transport, final ReportedHealth health) {
        this.transport = transport;
        this.health = health;
    }

    /** Removes the problems of a run that has ended. */
    public static void clear(final ReportedHealth health) {
        health.replace(SOURCE, List.of());
    }

    @Override
    public int run(final GossipNode node, final long nowNs) {
        if (nowNs >= nextNs) {
            nextNs = nowNs + INTERVAL_NS;
            final List<Problem> current = currentProblems(node, nowNs);
            // Comparing two lists allocates an iterator, even if they are empty.
            if (!(current.isEmpty() && shown.isEmpty()) && !current.equals(shown)) {
                shown = List.copyOf(current);
                health.replace(SOURCE, shown);
            }
        }
        return 0;
    }

    private List<Problem> currentProblems(final GossipNode node, final long nowNs) {
        final List<NodeAddress> sources = transport.pollOversizedSources();
        if (!sources.isEmpty()) {
            onOversized(node.store().view(), sources, nowNs);
        }
        if (oversizedOrNull == null || nowNs - oversizedNs > RETENTION_NS) {
            return transport.currentProblems();
        }
        final List<Problem> problems = new ArrayList<>(transport.currentProblems());
        problems.add(oversizedOrNull);
        return problems;
    }

    /** Any host can send a long datagram, so only one from the address of a member indicates a wrong setting. */
    private void onOversized(final ClusterView view, final List<NodeAddress> sources, final long nowNs) {
        for (final ClusterView.Member member : view.members().values()) {
            final NodeAddress address = member.address().orElse(null);
            if (address != null
                    && (sources.contains(address) || !Collections.disjoint(sources, transport.addressesOf(address)))) {
                oversizedNs = nowNs;
                oversizedOrNull = new Problem(
                        PACKETS_TOO_LONG,
                        "this node drops packets that exceed its maxPacketLength, such as those of " + member.id()
                                + " at " + address,
                        "set the transport option maxPacketLength to the same value on all nodes");
                return;
            }
        }
    }

    @Override
    public long deadlineNs() {
        return TimedTask.NEVER;
    }
}
