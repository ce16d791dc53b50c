package io.gossip.memberlist.wire;

/**
 * Finds the ends of values of msgpack without reading them, also while their bytes still arrive: it goes on where it stopped, so that a
 * slow sender costs no more than a fast one. Depth costs nothing either, since only the number of open values is kept.
 */
final class MsgPackScanner {
    /** What a value needs besides its first byte to tell how long it is: for {@code c0} to {@code df}. */
    private static final int[] SIZE_BYTES = {
        0, -1, 0, 0, -1, -1, -1, -1, -1, -1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, -1, -1, -1, -1, -1, -1, 2, 4, 2, 4, 2, 4
    };

    private int position;
    private long open;
    private boolean malformed;

    MsgPackScanner(final int position) {
        this.position = position;
    }

    /** Asks for so many more values. */
    void expect(final long values) {
        open += values;
    }

    /** @return where the first byte stands that was not passed */
    int position() {
        return position;
    }

    boolean isMalformed() {
        return malformed;
    }

    /**
     * @param bytes what has arrived so far, from the same start as before
     * @param end behind its last byte
     * @return whether all expected values are whole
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
