package io.gossip.memberlist;

import io.gossip.NodeAddress;
import io.gossip.memberlist.wire.Bytes;
import java.util.Collections;
import java.util.SortedMap;

/** A member of a cluster as this one sees it at one moment. Immutable. */
public final class ClusterMember {
    /** The state of a member, as this one sees it. */
    public enum Status {
        /** It answers. */
        ALIVE,
        /** It does not answer, and may still say that it is there. */
        SUSPECT,
        /** It has not said in time that it is there. */
        FAILED,
        /** It has said good-bye. */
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

    /** {@return where it is reached} */
    public NodeAddress address() {
        return address;
    }

    /** {@return how its cluster sees it} */
    public Status status() {
        return status;
    }

    /** {@return its metadata, 0 to 512 bytes whose meaning is up to the cluster; a fresh copy} */
    public byte[] meta() {
        return meta.toArray();
    }

    /** {@return its tags by name, in a cluster of serf; else none} */
    public SortedMap<String, String> tags() {
        return tags;
    }

    @Override
    public String toString() {
        return name + " " + address + " " + status + (tags.isEmpty() ? "" : " " + tags);
    }
}
