package io.gossip.memberlist.gob;

import java.time.Instant;
import java.util.Map;

/** Fields of a struct as it was read: one that is missing, or of another type, is zero. */
final class Fields {
    private Fields() {}

    static String text(final Map<?, ?> fields, final String name) {
        return fields.get(name) instanceof final String text ? text : "";
    }

    static long number(final Map<?, ?> fields, final String name) {
        return fields.get(name) instanceof final Long number ? number : 0;
    }

    static boolean bool(final Map<?, ?> fields, final String name) {
        return fields.get(name) instanceof final Boolean bool && bool;
    }

    static Instant time(final Map<?, ?> fields, final String name) {
        return fields.get(name) instanceof final Instant time ? time : Instant.EPOCH;
    }
}
