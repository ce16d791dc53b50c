package io.gossip.core.messenger.unicast.channel;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Separates the application's queries and responses, its one-way messages and the lease protocol, so that none has to wait for another. */
public enum TrafficClass {
    APPLICATION,
    ONE_WAY,
    LEASE;

    private static final byte[] LEASE_TOPIC = "gossip.duty".getBytes(StandardCharsets.UTF_8);

    /** Returns the class of a query by its topic. Leases use {@code gossip.duty} and the topics below it. */
    public static TrafficClass of(final byte[] topic) {
        final int length = LEASE_TOPIC.length;
        final boolean isLease = (topic.length == length || (topic.length > length && topic[length] == '.'))
                && Arrays.equals(topic, 0, length, LEASE_TOPIC, 0, length);
        return isLease ? LEASE : APPLICATION;
    }
}
