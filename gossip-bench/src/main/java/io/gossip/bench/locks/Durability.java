package io.gossip.bench.locks;

import java.util.Locale;

/** Whether the servers wait for their disks before they reply. */
enum Durability {
    /** Plain locks, and ZooKeeper with {@code forceSync=no}. */
    MEMORY,
    /** Reserved locks with durable directories, and ZooKeeper's default. */
    FSYNC;

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
