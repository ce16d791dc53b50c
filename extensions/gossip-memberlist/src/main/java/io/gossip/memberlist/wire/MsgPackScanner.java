package io.gossip.memberlist.wire;

/**
 * Finds the end of msgpack values incrementally, without decoding them. It resumes where it stopped, so a slow sender causes no
 * rescanning. It counts outstanding values instead of recursing, so nesting needs no memory.
 */
final class MsgPackScanner {
    /** For the types {@code c0} to {@code df}, the length of the fixed body or of the size field, or -1 if the type is invalid. */
    private static final int[] SIZE_BYTES = {
        0, -1, 0, 0, -1, -1, -1, -1, -1, -1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, -1, -1, -1, -1, -1, -1, 2, 4, 2, 4, 2, 4
    };

    private int position;
    private long open;
    private boolean malformed;

    MsgPackScanner(final int position) {
        this.position = position;
    }

    /** Adds to the number of values to scan. */
    void expect(final long values) {
        open += values;
    }

    /** Returns the offset of the first byte that has not been scanned. */
    int position() {
        return position;
    }

    boolean isMalformed() {
        return malformed;
    }

    /**
     * Continues the scan and returns whether all expected values are complete.
     *
     * @param bytes all input so far, at the same offsets as in earlier calls
     * @param end the exclusive end of the input
     */
    boolean scan(final byte[] bytes, final int end) {
        while (open > 0 && !malformed && position < end) {
            if (!step(bytes, end)) {
                return false;
            }
        }
        return open == 0 && !malformed;
    }

    private boolean step(final byte[] bytes, final int end) {
        final int type = bytes[position] & 0xFF;
        long body = 0;
        long inner = 0;
        int head = 1;
        if (type >= 0x80 && type < 0x90) {
            inner = 2L * (type & 0x0F);
        } else if (type >= 0x90 && type < 0xA0) {
            inner = type & 0x0F;
        } else if (type >= 0xA0 && type < 0xC0) {
            body = type & 0x1F;
        } else if (type >= 0xC0 && type < 0xE0) {
            final int more = SIZE_BYTES[type - 0xC0];
            if (more < 0) {
                malformed = true;
                return false;
            }
            if (type < 0xDA) {
                body = more;
            } else {
                head += more;
                if (end - position < head) {
                    return false;
                }
                final long size = MsgPackReader.bigEndian(bytes, position + 1, more);
                body = type < 0xDC ? size : 0;
                inner = type < 0xDC ? 0 : type < 0xDE ? size : 2 * size;
            }
        }
        if (end - position - head < body) {
            return false;
        }
        position += head + (int) body;
        open += inner - 1;
        return true;
    }
}
