/** The {@code gossip} command. */
module io.gossip.cli {
    requires io.gossip.api;
    requires io.gossip.core;
    requires io.gossip.duties;
    requires io.gossip.sim;
    requires info.picocli;
    requires java.logging;

    // For what configures the log.
    exports io.gossip.cli.agent to
            java.logging;

    // For its annotations, and to no one else.
    opens io.gossip.cli.command to
            info.picocli;
}
