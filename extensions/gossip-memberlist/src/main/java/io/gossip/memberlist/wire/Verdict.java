package io.gossip.memberlist.wire;

/** What became of bytes that arrived. */
public enum Verdict {
    /** All of it was understood. */
    ACCEPTED("accepted"),
    /** It carries another label than this member's, or none where this one has one, or the other way round. */
    OTHER_LABEL("another label"),
    /** It was not encrypted, or with a key that is not held here. */
    NO_KEY_FITS("no key fits"),
    /** Bytes were changed on the way. */
    WRONG_CHECKSUM("wrong checksum"),
    /** A part of it at least was not understood; the rest was handed on. */
    MALFORMED("malformed"),
    /** It was understood, and comes from a member of another cluster. */
    OTHER_CLUSTER("another cluster");

    private final String label;

    Verdict(final String label) {
        this.label = label;
    }

    /** @return for people */
    public String label() {
        return label;
    }
}
