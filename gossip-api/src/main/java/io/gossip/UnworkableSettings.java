package io.gossip;

import io.gossip.spi.NodeOperations;
import io.gossip.spi.file.SettingLog;
import java.time.Duration;

/** Logs warnings about combinations of settings with which a node starts, but a cluster cannot work reliably. */
final class UnworkableSettings {
    /** A node in poor local health probes only every ninth interval. */
    private static final int MIN_PROBES_PER_RETENTION = 10;

    /** A peer is verified ten times in each {@code forgetAfter}, and each time may need three round trips. */
    private static final int MIN_ROUND_TRIPS_PER_RETENTION = 30;

    /** With an explicit budget, bulk transfers get this multiple of {@code byteBudget}. */
    private static final int BULK_FACTOR = 4;

    private UnworkableSettings() {}

    static void log(final NodeConfig config, final NodeOperations operations, final boolean hasKeys) {
        final GossipIntervals intervals = config.intervals();
        final Duration forgetAfter = config.retention().forgetAfter();
        final Duration forProbes = intervals.probeInterval().multipliedBy(MIN_PROBES_PER_RETENTION);
        final Duration forKeys = maxRoundTrip(intervals).multipliedBy(hasKeys ? MIN_ROUND_TRIPS_PER_RETENTION : 0);
        final boolean areKeysDecisive = forKeys.compareTo(forProbes) > 0;
        final Duration least = areKeysDecisive ? forKeys : forProbes;
        if (forgetAfter.compareTo(least) < 0) {
            final String effect = areKeysDecisive
                    ? "with keys, the verification of a peer can expire before it is renewed"
                    : "the node can take the time between two probes for an outage, and discard its replicas";
            SettingLog.warn("forgetAfter", forgetAfter.toString(), effect + ": raise it to at least " + least);
        }
        final int size = Math.max(config.expectedMembers(), operations.members().size());
        if (config.limits().maxOwners() < size) {
            SettingLog.warn(
                    "maxOwners",
                    Integer.toString(config.limits().maxOwners()),
                    "the node has no room for all members: raise it to at least " + size);
        }
    }

    /** Warns if {@code maxByteBudget} was raised while {@code byteBudget} is unset. A lower value is meant as a cap. */
    static void logBulkLimit(final NodeConfig config, final NodeOperations operations) {
        final long max = operations.maxByteBudget().orElse(0);
        if (max >= NodeOperations.DEFAULT_MAX_BYTE_BUDGET) {
            SettingLog.warn(
                    "maxByteBudget",
                    Long.toString(max),
                    "it limits bulk transfers, such as the download at a join, to " + BULK_FACTOR * config.byteBudget()
                            + " bytes per second: raise byteBudget too, or leave both unset");
        }
    }

    /** Returns the longest round trip for which the intervals are suitable. */
    private static Duration maxRoundTrip(final GossipIntervals intervals) {
        return Duration.ofNanos(Math.min(intervals.probeIntervalNs() * 4 / 5, intervals.probeTimeoutNs() * 8 / 5));
    }
}
