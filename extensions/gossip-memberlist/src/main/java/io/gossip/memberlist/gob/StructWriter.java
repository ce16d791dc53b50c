package io.gossip.memberlist.gob;

import java.time.Instant;

/** Writes the fields of one struct in their order, and leaves out those that are zero. */
final class StructWriter {
    private final GobWriter out;
    private int last = -1;

    StructWriter(final GobWriter out) {
        this.out = out;
    }

    /** Starts a field and returns the writer for its value. */
    GobWriter field(final int index) {
        out.uint(index - last);
        last = index;
        return out;
    }

    StructWriter text(final int index, final String value) {
        if (!value.isEmpty()) {
            field(index).text(value);
        }
        return this;
    }

    StructWriter uint(final int index, final long value) {
        if (value != 0) {
            field(index).uint(value);
        }
        return this;
    }

    StructWriter time(final int index, final Instant value) {
        field(index).time(value);
        return this;
    }

    void end() {
        out.uint(0);
    }
}
