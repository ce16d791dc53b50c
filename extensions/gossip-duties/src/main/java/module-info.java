/** Leader election, locks and sharding without a coordination server. */
@SuppressWarnings("module") // the command is compiled later
module io.gossip.duties {
    requires transitive io.gossip.api;
    // Optional: only applications that use ShedLock need it.
    requires static net.javacrumbs.shedlock.core;
    requires static org.jspecify;

    exports io.gossip.duties;
    exports io.gossip.duties.shedlock;
}
