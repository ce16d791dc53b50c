package io.gossip.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Balances requests: selects the local or the remote zones, then the less loaded of two random instances. */
final class InstanceChooser {
    private InstanceChooser() {}

    static Optional<Instance> choose(final List<Instance> all, final String zone, final RandomGenerator random) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        final List<Instance> eligible = preferZone(all, zone, random);
        final int first = random.nextInt(eligible.size());
        final int second =
                eligible.size() == 1 ? first : (first + 1 + random.nextInt(eligible.size() - 1)) % eligible.size();
        final Instance one = eligible.get(first);
        final Instance other = eligible.get(second);
        return Optional.of(other.openRequests() < one.openRequests() ? other : one);
    }

    /**
     * Returns the local instances, or the remote ones for the share of requests that would overload the local zone. Assuming that callers
     * are spread evenly, a zone with half the average number of instances keeps half of its callers' requests.
     */
    private static List<Instance> preferZone(
            final List<Instance> all, final String zone, final RandomGenerator random) {
        final List<Instance> local = new ArrayList<>();
        final List<Instance> remote = new ArrayList<>();
        all.forEach(one -> (one.zone().equals(zone) ? local : remote).add(one));
        if (local.isEmpty() || remote.isEmpty() || zone.isEmpty()) {
            return all;
        }
        final long zones = all.stream().map(Instance::zone).distinct().count();
        return random.nextInt(all.size()) < local.size() * zones ? local : remote;
    }
}
