package io.gossip.memberlist;

import io.gossip.NodeAddress;
import io.gossip.memberlist.wire.Bytes;
import java.util.Collections;
import java.util.SortedMap;

/** An immutable snapshot of a cluster member, as the local node sees it. */
public final class ClusterMember {
    /** The state of a member in the local node's view. */
    public enum Status {
        /** The member responds to probes. */
        ALIVE,
        /** The member has missed a probe, and can still refute the suspicion. */
        SUSPECT,
        /** The member did not refute a suspicion in time. */
        FAILED,
        /** The member has left gracefully. */
        LEFT
    }

    private final String name;
    private final NodeAddress address;
    private final Status status;
    private final Bytes meta;
    private final SortedMap<String, String> tags;

    ClusterMember(
            final String name,
            final NodeAddress address,
            final Status status,
            final Bytes meta,
            final SortedMap<String, String> tags) {
        this.name = name;
        this.address = address;
        this.status = status;
        this.meta = meta;
        this.tags = Collections.unmodifiableSortedMap(tags);
    }

    /** {@return its name, unique in the cluster} */
    public String name() {
        return name;
    }

    /** {@return its advertised address} */
    public NodeAddress address() {
        return address;
    }

    /** {@return its state} */
    public Status status() {
        return status;
    }

    /** {@return its metadata, 0 to 512 bytes whose meaning is up to the cluster; a fresh copy} */
    public byte[] meta() {
        return meta.toArray();
    }

    /** {@return its serf tags, or an empty map outside a serf cluster} */
    public SortedMap<String, String> tags() {
        return tags;
    }

    @Override
    public String toString() {
        return name + " " + address + " " + status + (tags.isEmpty() ? "" : " " + tags);
    }
}
