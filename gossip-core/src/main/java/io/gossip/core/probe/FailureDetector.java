package io.gossip.core.probe;

import io.gossip.GossipIntervals;
import io.gossip.core.membership.Successors;
import java.util.random.RandomGenerator;

/**
 * Groups the components that probe members and verify suspicions. A failure passes through them in this order:
 *
 * <ol>
 *   <li>The {@link Prober} misses an ack, or the {@link ConnectionMonitor} sees a connection close. Either starts a {@link MemberCheck}.
 *   <li>The {@link SuspicionVerifier} runs the check and reports its evidence to {@code Membership}, which suspects the member. Other
 *       nodes receive the suspicion and run checks of their own.
 *   <li>If many members fail together, the {@link MassFailureSweep} starts checks of all the others.
 *   <li>{@code Membership} declares the member dead when the suspicion times out without a refutation.
 * </ol>
 *
 * @param prober probes one member per interval
 * @param verifier checks members that may have failed
 * @param pinger sends the pings of those checks
 * @param connections receives connection events from the transport
 * @param ports knows whose ports accept connections
 * @param relays reaches members through others when the direct path is cut
 * @param confirmer checks unconfirmed failures again
 * @param reachability tests whether this node reaches a majority while remote members are suspected
 */
public record FailureDetector(
        Prober prober,
        SuspicionVerifier verifier,
        CheckPinger pinger,
        ConnectionMonitor connections,
        PortTracker ports,
        RelayTracker relays,
        FailureConfirmer confirmer,
        RemoteReachability reachability) {
    /** Successors on the hash ring that each node monitors. Of three, one may fail with the node and another be slow. */
    private static final int SUCCESSORS = 3;

    /**
     * Creates and connects the parts. All of them are confined to the protocol thread.
     *
     * @param intervals the probe interval and timeouts, from which all other times are derived
     * @param parts the rest of the node
     * @param random the node's random generator
     * @param hasChecks whether to run checks and monitor connections; if false, only the prober detects failures, as in SWIM
     * @param isBuddy whether a probe tells a suspect of the suspicion (Lifeguard's buddy system)
     * @param nowNs the current time
     * @return the failure detector
     */
    public static FailureDetector create(
            final GossipIntervals intervals,
            final ProbeParts parts,
            final RandomGenerator random,
            final boolean hasChecks,
            final boolean isBuddy,
            final long nowNs) {
        final Successors successors = new Successors(parts.table(), parts.self().hash(), SUCCESSORS);
        final ProbeOrder order = new ProbeOrder(parts.table(), random, hasChecks ? successors : null);
        final long firstProbeNs = nowNs + random.nextLong(intervals.probeIntervalNs());
        final CheckPinger pinger = new CheckPinger(parts, random);
        final RelayTracker relays = new RelayTracker(intervals, parts, pinger);
        final Prober prober = new Prober(intervals, parts, isBuddy, order, random, firstProbeNs);
        final CheckTable checks = new CheckTable(intervals, pinger);
        final PortTracker ports = new PortTracker(intervals, parts, pinger, hasChecks);
        final SuspicionVerifier verifier =
                new SuspicionVerifier(intervals, parts, checks, ports, relays, random, hasChecks);
        if (hasChecks) {
            prober.listener(verifier);
        }
        final FailureConfirmer confirmer =
                new FailureConfirmer(parts, intervals.probeIntervalNs(), MemberCheck.stepNs(intervals));
        final ConnectionMonitor connections =
                new ConnectionMonitor(intervals, parts, successors, checks, ports, confirmer, hasChecks);
        final RemoteReachability reachability =
                new RemoteReachability(parts, pinger, relays, MemberCheck.stepNs(intervals), hasChecks);
        return new FailureDetector(prober, verifier, pinger, connections, ports, relays, confirmer, reachability);
    }
}
