package io.gossip.core.membership;

/** What a member gets only so often, since a few bytes ask for much of it, and anybody can send those in its name. */
public enum PacedService {
    /** The whole table, when the member joins. */
    TABLE,
    /** The whole table, on the member's request. */
    TABLE_REPLY,
    /** Introductions of other members. */
    INTRODUCTION
}
