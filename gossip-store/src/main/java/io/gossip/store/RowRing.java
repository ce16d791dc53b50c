package io.gossip.store;

import static io.gossip.store.ViewDescriptor.ROW_NEWER_OFFSET;
import static io.gossip.store.ViewDescriptor.ROW_OLDER_OFFSET;
import static io.gossip.store.ViewDescriptor.rowIndex;

import java.nio.ByteBuffer;

/**
 * The doubly linked ring that orders the built rows of an edited block by version. The commit word names the newest row, which the oldest
 * one follows. Each method takes a segment and the start of the block in it.
 */
final class RowRing {
    private RowRing() {}

    static int older(final ByteBuffer bytes, final int base, final int row) {
        return bytes.getChar(rowIndex(base, row) + ROW_OLDER_OFFSET);
    }

    static int newer(final ByteBuffer bytes, final int base, final int row) {
        return bytes.getChar(rowIndex(base, row) + ROW_NEWER_OFFSET);
    }

    /** Links the rows in the order of their numbers, and returns the newest. Readers ignore the links until the commit word names it. */
    static int create(final ByteBuffer bytes, final int base, final int rows) {
        for (int row = 0; row < rows; row++) {
            link(bytes, base, row == 0 ? rows - 1 : row - 1, row);
        }
        return rows - 1;
    }

    /** Makes a row the successor of the newest one, which must be another row. */
    static void moveAfter(final ByteBuffer bytes, final int base, final int row, final int newest) {
        link(bytes, base, older(bytes, base, row), newer(bytes, base, row));
        link(bytes, base, row, newer(bytes, base, newest));
        link(bytes, base, newest, row);
    }

    static void link(final ByteBuffer bytes, final int base, final int older, final int newer) {
        bytes.putChar(rowIndex(base, older) + ROW_NEWER_OFFSET, (char) newer);
        bytes.putChar(rowIndex(base, newer) + ROW_OLDER_OFFSET, (char) older);
    }
}
