package io.gossip.core.shell.counters;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Layout of a counters file. Numbers are in the byte order of the machine: the file is for processes beside the node. Behind the
 * header come the two buffers of Agrona's {@code CountersReader}, records at the same place in both belonging together.
 *
 * <pre>
 *    0                   1                   2                   3
 *    0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1
 *   +-------------------------------+-------------------------------+
 *   |                             magic                             |  0
 *   +-------------------------------+-------------------------------+
 *   |            version            |         header length         |  8
 *   +-------------------------------+-------------------------------+
 *   |        metadata length        |         values length         |  16
 *   +-------------------------------+-------------------------------+
 *   |                          process id                           |  24
 *   +---------------------------------------------------------------+
 *   |     start of the process, epoch ms; 0 where it is unknown     |  32
 *   +---------------------------------------------------------------+
 *   |                 start of the file, epoch ms                   |  40
 *   +---------------------------------------------------------------+
 *   |   last copy of the counters, epoch ms; 0 while none is made   |  48
 *   +-------------------------------+-------------------------------+
 *   |     length of the node id     |     node id, UTF-8 ...        |  56
 *   +-------------------------------+-------------------------------+
 *   |     where the process id counts; 0 where it is unknown        |  320
 *   +---------------------------------------------------------------+
 *
 *   metadata, a record of 512 bytes for each counter
 *   +-------------------------------+-------------------------------+
 *   |  state: 1 used, -1 to be used |            type id            |  0
 *   |  anew, 0 the end              |                               |
 *   +-------------------------------+-------------------------------+
 *   |                       the largest long                        |  8
 *   +-------------------------------+-------------------------------+
 *   |   key: 1 a gauge, 0 a total   |              ...              |  16
 *   +-------------------------------+-------------------------------+
 *   |      length of the label      |       label, UTF-8 ...        |  128
 *   +-------------------------------+-------------------------------+
 *
 *   values, a record of 128 bytes for each counter: its value at 0
 * </pre>
 *
 * A process id counts in its namespace on Linux, by whose number that is told; on other systems the number is 1. The type id is the
 * counter's number in {@link io.gossip.NodeCounter}; it is 1,000 for those of the transport, 2,000 for round trips, and 2,001 for problems.
 */
final class CountersFileDescriptor {
    static final long MAGIC = 0x676F_7373_6970_636EL;
    static final int VERSION = 1;
    /** Enough for what a node and its transport count, and as much again. */
    static final int MAX_COUNTERS = 256;

    static final int MAGIC_OFFSET = 0;
    static final int VERSION_OFFSET = 8;
    static final int HEADER_LENGTH_OFFSET = 12;
    static final int METADATA_LENGTH_OFFSET = 16;
    static final int VALUES_LENGTH_OFFSET = 20;
    static final int PID_OFFSET = 24;
    static final int PROCESS_START_OFFSET = 32;
    static final int FILE_START_OFFSET = 40;
    static final int HEARTBEAT_OFFSET = 48;
    static final int NODE_LENGTH_OFFSET = 56;
    static final int NODE_OFFSET = 60;
    /** Behind the longest node id; zeros in files from before there was this field. */
    static final int SPACE_OFFSET = 320;
    /** A multiple of the longest record's alignment, with room for the longest node id. */
    static final int HEADER_LENGTH = 384;

    static final int METADATA_RECORD_LENGTH = 512;
    static final int STATE_OFFSET = 0;
    static final int TYPE_OFFSET = 4;
    static final int REUSE_OFFSET = 8;
    static final int KEY_OFFSET = 16;
    static final int LABEL_LENGTH_OFFSET = 128;
    static final int LABEL_OFFSET = 132;
    static final int MAX_LABEL_LENGTH = METADATA_RECORD_LENGTH - LABEL_OFFSET;
    static final int STATE_END = 0;
    static final int STATE_USED = 1;
    static final int STATE_OVER = -1;

    static final int VALUE_RECORD_LENGTH = 128;

    private static final VarHandle INT = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder())
            .withInvokeExactBehavior();
    private static final VarHandle LONG = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder())
            .withInvokeExactBehavior();

    /** Always that, and not final: of a constant the compiler would know that the arrays are not needed. */
    private static volatile int one = 1;

    private CountersFileDescriptor() {}

    static int fileLength() {
        return HEADER_LENGTH + MAX_COUNTERS * (METADATA_RECORD_LENGTH + VALUE_RECORD_LENGTH);
    }

    /** @return how much of a label in UTF-8 there is room for, in whole characters */
    static int labelLength(final byte[] label) {
        int length = Math.min(label.length, MAX_LABEL_LENGTH);
        while (length < label.length && (label[length] & 0xC0) == 0x80) {
            length--;
        }
        return length;
    }

    /**
     * Throws the error for a page that was gone, if there was one, here and not anywhere later. JDK 17 does so no sooner than with
     * the next slow call into its runtime; making an array of arrays is one, where the compiler does not know its lengths. Later
     * JDKs have thrown it before.
     *
     * @return nothing of use
     */
    static int throwFaults() {
        return new int[one][one].length;
    }

    static void setRelease(final ByteBuffer file, final int offset, final long value) {
        LONG.setRelease(file, offset, value);
    }

    static long getAcquire(final ByteBuffer file, final int offset) {
        return (long) LONG.getAcquire(file, offset);
    }

    static void setIntRelease(final ByteBuffer file, final int offset, final int value) {
        INT.setRelease(file, offset, value);
    }

    static int getIntAcquire(final ByteBuffer file, final int offset) {
        return (int) INT.getAcquire(file, offset);
    }
}
