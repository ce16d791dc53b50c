package io.gossip.bench.messages;

import io.gossip.bench.ping.NodeVariant;
import java.util.Locale;

/** The libraries and settings that are compared. */
enum MessageLibrary {
    DEFAULTS("gossip over UDP, default limits"),
    UDP("gossip over UDP"),
    AERON("gossip over Aeron"),
    JGROUPS("JGroups over TCP");

    private final String title;

    MessageLibrary(final String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    MessageCluster start() throws Exception {
        return switch (this) {
            case DEFAULTS -> new GossipMessages(NodeVariant.UDP, false);
            case UDP -> new GossipMessages(NodeVariant.UDP, true);
            case AERON -> new GossipMessages(NodeVariant.AERON_DRIVER_EACH, true);
            case JGROUPS -> new JGroupsMessages();
        };
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
