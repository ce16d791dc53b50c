package io.gossip.cli.query;

import io.gossip.cli.control.ControlException;

/** What can be asked; the first field of a request. */
public enum Verb {
    /** No argument. One {@link MemberRow} for each node shown. */
    MEMBERS(0),
    /** A key. One {@link ValueRow} for each node that has it. */
    GET(0),
    /** How many bytes of each value are wanted at the most. One {@link EntryRow} for each live key of each node. */
    ENTRIES(2),
    /** A key, a value. No row. */
    SET(0),
    /** A key. One row: whether there was a value. */
    DELETE(0),
    /** A node's id; an address, unless the agent knows it. One row: nanoseconds of the round trip. */
    PING(0),
    /** A node's id. One {@link ForgetRow}. */
    FORGET(1),
    /** No argument. One {@link KeyRow} for each key, newest first; none where packets are not sealed. */
    KEYS(1),
    /** A topic, a value. One row: which of the agent's events it is. */
    PUBLISH(1),
    /** Topics, none for all. One {@link EventRow} for each event; rows without fields when it begins, and while there are none. */
    LISTEN(1),
    /** A topic, a value, milliseconds, nodes to ask, none for all. One {@link AnswerRow} for each, as it gets known. */
    ASK(1),
    /** No argument. One row: whether all others were told in time. The agent ends after the answer. */
    LEAVE(0),
    /** A key, a value, and its time to live in milliseconds. No row. */
    SET_EXPIRING(3),
    /** A name, and whether it is a prefix. One {@link ChangeRow} for each entry and each change, and heartbeats without fields. */
    WATCH(3);

    private final int since;

    Verb(final int since) {
        this.since = since;
    }

    /**
     * @param requests what an agent can be asked, as it says itself
     * @return whether this is among it
     */
    boolean isKnownTo(final int requests) {
        return requests >= since;
    }

    /**
     * @param text name of the verb
     * @return the verb
     * @throws ControlException when there is none of that name
     */
    public static Verb parse(final String text) {
        for (final Verb verb : values()) {
            if (verb.name().equals(text)) {
                return verb;
            }
        }
        throw new ControlException("unknown request, length=" + text.length());
    }
}
