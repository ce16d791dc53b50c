package io.gossip.bench.peers;

import java.util.Locale;

/** The libraries that are compared. */
enum Library {
    GOSSIP("gossip"),
    MEMBERLIST("memberlist"),
    /** memberlist with this library's probe interval, probe timeout and suspicion multipliers. */
    MEMBERLIST_EQUAL("memberlist, equal timers"),
    SCALECUBE("scalecube"),
    JGROUPS("JGroups");

    private final String title;

    Library(final String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns whether the library's defaults listen on other interfaces than loopback, so that it may only run in a namespace. */
    boolean needsIsolation() {
        return this == SCALECUBE || this == JGROUPS;
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
