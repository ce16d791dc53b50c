/** Duties that one member has at a time, and locks, without a server. */
module io.gossip.duties {
    requires transitive io.gossip.api;
    // Where the application has it.
    requires static net.javacrumbs.shedlock.core;
    requires static org.jspecify;

    exports io.gossip.duties;
    exports io.gossip.duties.shedlock;

    provides io.gossip.spi.ModuleReporter with
            io.gossip.duties.record.DutyReporter;
}
