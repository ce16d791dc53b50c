package io.gossip.memberlist.wire;

/** The outcome of decoding a packet or a stream request. */
public enum Verdict {
    /** The whole input was valid. */
    ACCEPTED("accepted"),
    /** The label is missing, unexpected or different from this member's. */
    OTHER_LABEL("another label"),
    /** The input was unencrypted, or encrypted with an unknown key. */
    NO_KEY_FITS("no key fits"),
    /** The input was corrupted in transit. */
    WRONG_CHECKSUM("wrong checksum"),
    /** At least one part was invalid. The valid parts were delivered. */
    MALFORMED("malformed"),
    /** The input was valid, but came from a member of another cluster. */
    OTHER_CLUSTER("another cluster");

    private final String label;

    Verdict(final String label) {
        this.label = label;
    }

    /** Returns the label under which the outcome is counted. */
    public String label() {
        return label;
    }
}
