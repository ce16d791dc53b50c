package io.gossip.bench.locks;

import java.nio.file.Path;
import java.util.Locale;

/** The libraries whose locks are measured. */
enum LockLibrary {
    GOSSIP("gossip"),
    CURATOR("Curator");

    private final String title;

    LockLibrary(final String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Starts the servers and clients, and waits until they are connected. The servers keep their files in the directory. */
    LockService start(final Durability durability, final int clients, final Path directory) throws Exception {
        return this == GOSSIP
                ? new GossipLocks(durability, clients, directory)
                : CuratorLocks.start(durability, clients, directory);
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
