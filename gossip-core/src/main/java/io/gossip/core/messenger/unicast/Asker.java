package io.gossip.core.messenger.unicast;

import org.agrona.collections.Long2ObjectHashMap;

/** What one member has asked and told here. Protocol thread only. */
final class Asker {
    private static final int MAX_ASKED = 256;
    /** A long one on the reliable lane may be overtaken by many. */
    private static final int MAX_TOLD = 1_024;

    private final Long2ObjectHashMap<InboundQuery> questions = new Long2ObjectHashMap<>();
    final DeduplicationWindow asked = new DeduplicationWindow(MAX_ASKED);
    final DeduplicationWindow told = new DeduplicationWindow(MAX_TOLD);

    /** Questions that have no reply yet, and their bytes. */
    int openCount;

    long openBytes;

    /** @return what is held of that question, or null */
    InboundQuery findOrNull(final long number) {
        return questions.get(number);
    }

    void add(final InboundQuery question) {
        questions.put(question.letter.way().number(), question);
    }

    void remove(final InboundQuery question) {
        questions.remove(question.letter.way().number());
    }
}
