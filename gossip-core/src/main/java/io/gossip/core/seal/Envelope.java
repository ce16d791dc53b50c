package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * What is around a sealed packet, little endian: a header that everybody can read and nobody can change, the tag, and the text, in which
 * the packet follows after what the two ends have to say to each other.
 *
 * <pre>
 *   0                   1                   2                   3
 *   0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1
 *  +-------------------------------+---------------+---------------+
 *  |         magic 0x6047          |  version (1)  |     flags     |
 *  +-------------------------------+---------------+---------------+
 *  |                         id of the key                         |
 *  +---------------------------------------------------------------+
 *  |                        tag, 16 bytes                        ...
 *  +===============================================================+
 *  |                run: random, of the sender                     |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |   which of these follow (4 bits), number of the packet in     |
 *  |   its run (60 bits)                                           |
 *  +---------------------------------------------------------------+
 *  |                          question (u64)                     ...
 *  |      answer to a question, or run of the receiver (u64)     ...
 *  |          keys: count (u8), id (u32) each, newest first      ...
 *  |        address: length (u8), host in UTF-8, port (u16)      ...
 *  +---------------------------------------------------------------+
 *  |     the packet, without the first 8 bytes of its header;      |
 *  |     nothing where there are no messages                     ...
 * </pre>
 *
 * One object is written and read over and over. One thread.
 */
final class Envelope {
    /** Header flag of sealed packets. */
    static final int SEALED_FLAG = PacketDescriptor.AUTHENTICATED_FLAG;
    /** Header flag of those on the reliable lane. */
    static final int RELIABLE_FLAG = 2;
    /** Of the id of the key, u32. */
    static final int KEY_OFFSET = PacketDescriptor.CRC_OFFSET;
    /** Of the tag. */
    static final int TAG_OFFSET = KEY_OFFSET + Integer.BYTES;
    /** Of what is encrypted. */
    static final int TEXT_OFFSET = TAG_OFFSET + AesSiv.TAG_LENGTH;
    /** Of what follows run and number. */
    static final int EXTRAS_OFFSET = TEXT_OFFSET + 2 * Long.BYTES;
    /** Bytes of a packet's own header that are not in the text: magic, version, flags, checksum. */
    static final int OMITTED = PacketDescriptor.CLUSTER_HASH_OFFSET;
    /** By so much a packet without extras grows. */
    static final int OVERHEAD = EXTRAS_OFFSET - OMITTED;
    /** By so much one grows that says for whom it is. */
    static final int NAMED_OVERHEAD = OVERHEAD + Long.BYTES;

    private static final ByteOrder ORDER = PacketDescriptor.BYTE_ORDER;
    private static final int QUESTION = 1;
    private static final int ANSWER = 2;
    private static final int KEYS = 4;
    private static final int ADDRESS = 8;
    private static final int FLAG_BITS = 4;

    /** Run of the sender. */
    long run;
    /** Number of the packet in it, 60 bits. */
    long number;

    private int flags;
    private long question;
    private long answer;
    private int keyCount;
    private final int[] keys = new int[KeyList.MAX_KEYS];
    private byte[] host = new byte[0];
    private int port;
    private int length;

    /** @return the first 8 bytes of all packets of a lane under a key */
    static byte[] header(final Lane lane, final int keyId) {
        final ByteBuffer header = ByteBuffer.allocate(TAG_OFFSET).order(ORDER);
        header.putShort(PacketDescriptor.MAGIC_OFFSET, (short) PacketDescriptor.MAGIC);
        header.put(PacketDescriptor.VERSION_OFFSET, (byte) PacketDescriptor.WIRE_VERSION);
        header.put(PacketDescriptor.FLAGS_OFFSET, flagsOf(lane));
        return header.putInt(KEY_OFFSET, keyId).array();
    }

    static byte flagsOf(final Lane lane) {
        return (byte) (SEALED_FLAG | (lane == Lane.RELIABLE ? RELIABLE_FLAG : 0));
    }

    /** Begins an envelope without extras. */
    void begin(final long ofRun, final long withNumber) {
        run = ofRun;
        number = withNumber;
        flags = 0;
        length = 0;
    }

    void ask(final long value) {
        add(QUESTION, Long.BYTES);
        question = value;
    }

    /**
     * Says for whom the packet is, by a number that is the receiver's alone. What the receiver does not know as its own is not for it; nodes
     * of earlier releases pass over what they have not asked.
     *
     * @param value its question, or else its run
     */
    void answer(final long value) {
        add(ANSWER, Long.BYTES);
        answer = value;
    }

    /** Tells which keys the sender can use. */
    void tellKeys(final KeyRing ring) {
        keyCount = ring.copyIds(keys);
        add(KEYS, Byte.BYTES + keyCount * Integer.BYTES);
    }

    /** Tells where the sender is, if its host is not so long that hardly anything else fits. */
    void tellAddress(final byte[] utf8Host, final int itsPort) {
        if (utf8Host.length <= NodeAddress.MAX_HOST_LENGTH) {
            host = utf8Host;
            port = itsPort;
            add(ADDRESS, Byte.BYTES + host.length + Short.BYTES);
        }
    }

    private void add(final int flag, final int bytes) {
        flags |= flag;
        length += bytes;
    }

    boolean hasQuestion() {
        return (flags & QUESTION) != 0;
    }

    long question() {
        return question;
    }

    boolean hasAnswer() {
        return (flags & ANSWER) != 0;
    }

    long answer() {
        return answer;
    }

    boolean hasKeys() {
        return (flags & KEYS) != 0;
    }

    int keyCount() {
        return keyCount;
    }

    int key(final int index) {
        return keys[index];
    }

    boolean hasAddress() {
        return (flags & ADDRESS) != 0;
    }

    /** @return where the sender says it is, or null when that is no address */
    NodeAddress addressOrNull() {
        return hasAddress() ? NodeAddress.fromUtf8OrNull(host, port) : null;
    }

    /** @return bytes of the extras */
    int extrasLength() {
        return length;
    }

    /** @return where the packet goes on, behind the extras */
    int write(final NioBuffer to) {
        to.putLong(TEXT_OFFSET, run, ORDER);
        to.putLong(TEXT_OFFSET + Long.BYTES, number << FLAG_BITS | flags, ORDER);
        int index = EXTRAS_OFFSET;
        if (hasQuestion()) {
            to.putLong(index, question, ORDER);
            index += Long.BYTES;
        }
        if (hasAnswer()) {
            to.putLong(index, answer, ORDER);
            index += Long.BYTES;
        }
        if (hasKeys()) {
            to.putByte(index++, (byte) keyCount);
            for (int i = 0; i < keyCount; i++, index += Integer.BYTES) {
                to.putInt(index, keys[i], ORDER);
            }
        }
        if (hasAddress()) {
            to.putByte(index++, (byte) host.length);
            to.putBytes(index, host);
            index += host.length;
            to.putShort(index, (short) port, ORDER);
            index += Short.BYTES;
        }
        return index;
    }

    /**
     * Reads what {@link #write} wrote, or anything else.
     *
     * @param end where the text ends, at least {@link #EXTRAS_OFFSET}
     * @return where the packet goes on, at most the end; -1 when the extras do not fit, which only the holder of a key can bring about
     */
    int read(final NioBuffer from, final int end) {
        run = from.getLong(TEXT_OFFSET, ORDER);
        final long numberAndFlags = from.getLong(TEXT_OFFSET + Long.BYTES, ORDER);
        number = numberAndFlags >>> FLAG_BITS;
        flags = (int) numberAndFlags & (1 << FLAG_BITS) - 1;
        int index = EXTRAS_OFFSET;
        if (hasQuestion()) {
            if (end - index < Long.BYTES) {
                return -1;
            }
            question = from.getLong(index, ORDER);
            index += Long.BYTES;
        }
        if (hasAnswer()) {
            if (end - index < Long.BYTES) {
                return -1;
            }
            answer = from.getLong(index, ORDER);
            index += Long.BYTES;
        }
        if (hasKeys()) {
            index = readKeys(from, index, end);
        }
        return index >= 0 && hasAddress() ? readAddress(from, index, end) : index;
    }

    /** More than there can be are passed over: a later release may have them. */
    private int readKeys(final NioBuffer from, final int index, final int end) {
        final int count = index < end ? from.getByte(index) & 0xFF : 0;
        final int next = index + Byte.BYTES + count * Integer.BYTES;
        if (next > end) {
            return -1;
        }
        keyCount = Math.min(count, keys.length);
        for (int i = 0; i < keyCount; i++) {
            keys[i] = from.getInt(index + Byte.BYTES + i * Integer.BYTES, ORDER);
        }
        return next;
    }

    private int readAddress(final NioBuffer from, final int index, final int end) {
        final int hostLength = index < end ? from.getByte(index) & 0xFF : 0;
        final int next = index + Byte.BYTES + hostLength + Short.BYTES;
        if (next > end) {
            return -1;
        }
        host = new byte[hostLength];
        from.getBytes(index + Byte.BYTES, host);
        port = from.getShort(next - Short.BYTES, ORDER) & 0xFFFF;
        return next;
    }

    static byte[] utf8(final NodeAddress address) {
        return address.host().getBytes(StandardCharsets.UTF_8);
    }
}
