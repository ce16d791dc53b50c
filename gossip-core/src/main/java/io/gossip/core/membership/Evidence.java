package io.gossip.core.membership;

/** This node's own evidence that a suspect has failed, weakest first. It applies to one incarnation, and an ack cancels it. */
public enum Evidence {
    /** There is only an accusation by other members, or a failed probe. */
    NONE,
    /** The suspect stayed silent while another member answered. */
    SILENT,
    /** The suspect is silent, and its port refuses connections although it accepted them earlier in this generation. */
    REFUSING,
    /** As {@link #REFUSING}, and an open connection to the suspect has closed. */
    ENDED,
    /** As {@link #ENDED}, for a member that joined so recently that others may be unable to confirm it. */
    ENDED_EARLY
}
