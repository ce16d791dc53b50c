package io.gossip.core.monitoring.log;

import java.lang.System.Logger.Level;

/** Lines about one node at a time, with the words that each begins with for ever. */
enum LineKind {
    JOINED("member joined", Level.INFO),
    BACK("member back", Level.INFO),
    LEFT("member left", Level.INFO),
    FAILED("member failed", Level.WARNING),
    SUSPECTED("suspected", Level.DEBUG),
    REFUTED("refuted", Level.DEBUG),
    QUORUM_HELD("quorum held", Level.INFO),
    QUORUM_LOST("quorum lost", Level.WARNING),
    ID_IN_USE("id in use", Level.ERROR);

    final String words;
    final Level level;

    LineKind(final String words, final Level level) {
        this.words = words;
        this.level = level;
    }

    /** @return whether the last of these says how things stand, so that it must be told in the end */
    boolean isLasting() {
        return this != SUSPECTED && this != REFUTED && this != ID_IN_USE;
    }
}
