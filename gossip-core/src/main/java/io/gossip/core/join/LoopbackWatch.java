package io.gossip.core.join;

import io.gossip.NodeAddress;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.task.TimedTask;
import io.gossip.spi.Transport;
import io.gossip.spi.address.IpLiteral;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Reports a node that is bound to a loopback address although it advertises another address or has remote seeds. The usual causes
 * are the default settings, and a host name that resolves to 127.0.1.1. Protocol thread only.
 */
public final class LoopbackWatch implements TimedTask {
    /** Shorter than the lifetime of a finding. */
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    private final Transport transport;
    private final Joiner joiner;
    private final Findings findings;
    private long nextNs;

    /** Creates the check, which never runs unless the transport is bound to a loopback address. */
    public LoopbackWatch(final Transport transport, final Joiner joiner, final Findings findings, final long nowNs) {
        this.transport = transport;
        this.joiner = joiner;
        this.findings = findings;
        this.nextNs = isLoopback(transport.boundAddress()) ? nowNs : NEVER;
    }

    private static boolean isLoopback(final NodeAddress address) {
        return IpLiteral.isLoopback(address.host());
    }

    @Override
    public long deadlineNs() {
        return nextNs;
    }

    @Override
    public void run(final long nowNs) {
        nextNs = nowNs + INTERVAL_NS;
        final NodeAddress advertised = transport.localAddress();
        if (isForOthers(advertised)) {
            report("it advertises " + advertised, nowNs);
        } else if (joiner.seeksAny(this::isElsewhere)) {
            report("it has seeds or members on other machines", nowNs);
        } else {
            findings.end(FindingCode.BOUND_TO_LOOPBACK);
        }
    }

    /** Other machines may resolve a name differently, unless it is one of the localhost names of RFC 6761. */
    private static boolean isForOthers(final NodeAddress advertised) {
        final String host = advertised.host().toLowerCase(Locale.ROOT);
        return !isLoopback(advertised) && !host.equals("localhost") && !host.endsWith(".localhost");
    }

    private boolean isElsewhere(final NodeAddress contact) {
        final List<NodeAddress> addresses = transport.addressesOf(contact);
        for (final NodeAddress address : addresses) {
            if (IpLiteral.isForOthers(address.host())) {
                return true;
            }
        }
        return false;
    }

    private void report(final String reason, final long nowNs) {
        final NodeAddress bound = transport.boundAddress();
        findings.report(
                new Finding(
                        FindingCode.BOUND_TO_LOOPBACK,
                        "",
                        "this node listens on " + bound + ", which other machines cannot reach, but " + reason),
                nowNs);
    }
}
