/** Duties that one member has at a time, and locks, without a server. */
@SuppressWarnings("module") // the command is compiled later
module io.gossip.duties {
    requires transitive io.gossip.api;
    // Where the application has it.
    requires static net.javacrumbs.shedlock.core;
    requires static org.jspecify;

    exports io.gossip.duties;
    exports io.gossip.duties.shedlock;
    // Internal packages, for other modules of this project only.
    exports io.gossip.duties.record to
            io.gossip.cli;

    provides io.gossip.spi.ModuleReporter with
            io.gossip.duties.record.DutyReporter;
}
