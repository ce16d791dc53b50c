package io.gossip.core.finding;

import io.gossip.spi.Arguments;

/**
 * A problem that a node has detected. Immutable.
 *
 * @param code the kind of problem
 * @param subject what the problem concerns, such as a node id or an address, or empty for the whole node. It may contain unescaped
 *     text from peers
 * @param fact a description with names, addresses and numbers, which can follow <i>Not ready:</i>; without a final full stop
 * @param remedy the corrective action, such as {@code set advertise to ...}; in lower case and without a final full stop
 */
public record Finding(FindingCode code, String subject, String fact, String remedy) {
    /**
     * Validates the components.
     *
     * @throws io.gossip.InvalidValueException if a component is null
     */
    public Finding {
        Arguments.notNull(code, "code");
        Arguments.notNull(subject, "subject");
        Arguments.notNull(fact, "fact");
        Arguments.notNull(remedy, "remedy");
    }

    /** Creates a finding with the default remedy of its code. */
    public Finding(final FindingCode code, final String subject, final String fact) {
        this(code, subject, fact, Arguments.notNull(code, "code").remedy());
    }

    /**
     * {@return whether one finding with this code covers all affected nodes or addresses, so that its subject may change while it is
     * active}
     */
    public boolean isCollective() {
        return switch (code) {
            case HIDDEN,
                    MEMBERS_DIFFER,
                    ONLOOKER_COUNTS,
                    VALUES_REFUSED,
                    PARTIAL_PARTITION,
                    DATAGRAMS_LOST,
                    SLOW_LINK,
                    EVENTS_DELAYED,
                    OTHER_CLUSTER,
                    OTHER_VERSION,
                    CLUSTER_FULL,
                    NOBODY_ANSWERS,
                    NEWCOMERS_WAIT -> true;
            default -> false;
        };
    }
}
