package io.gossip.core.join;

import io.gossip.JoinerCheck;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.Admission;
import io.gossip.core.membership.Member;
import java.util.function.LongSupplier;

/**
 * Applies the application's {@link JoinerCheck} after the built-in admission limits. An exception refuses the node. Protocol thread
 * only.
 */
public final class JoinFilter implements Admission {
    private final Admission bounds;
    private final JoinerCheck check;
    private final NodeCounters counters;
    private final Findings findings;
    private final LongSupplier nowNs;

    /** Creates a filter that consults {@code bounds} first, and counts and reports the application's refusals. */
    public JoinFilter(
            final Admission bounds,
            final JoinerCheck check,
            final NodeCounters counters,
            final Findings findings,
            final LongSupplier nowNs) {
        this.bounds = bounds;
        this.check = check;
        this.counters = counters;
        this.findings = findings;
        this.nowNs = nowNs;
    }

    @Override
    public boolean admits(final NodeId id, final NodeAddress address) {
        if (!bounds.admits(id, address)) {
            return false;
        }
        String cause = "";
        try {
            if (check.mayJoin(id, address)) {
                return true;
            }
        } catch (final Throwable e) {
            cause = ", which threw " + e;
        }
        counters.incrementRelease(NodeCounter.JOINERS_VETOED);
        findings.report(
                new Finding(
                        FindingCode.JOINER_REFUSED,
                        id.toString(),
                        id + " at " + address + " was refused by the joinerCheck" + cause),
                nowNs.getAsLong());
        return false;
    }

    @Override
    public boolean hasPlaceForStrangers() {
        return bounds.hasPlaceForStrangers();
    }

    @Override
    public Member displacedByOrNull(final NodeId id) {
        return bounds.displacedByOrNull(id);
    }

    @Override
    public boolean hasPlaceFor(final NodeId id) {
        return bounds.hasPlaceFor(id);
    }
}
