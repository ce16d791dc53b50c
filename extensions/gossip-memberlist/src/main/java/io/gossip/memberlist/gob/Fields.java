package io.gossip.memberlist.gob;

import java.time.Instant;
import java.util.Map;

/** Reads the fields of a decoded Go struct. A field that is missing or has another type yields the zero value. */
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
