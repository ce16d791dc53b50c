package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes the envelope of an encrypted packet. It consists of an authenticated cleartext header, the tag, and the
 * ciphertext, which holds the session fields followed by the packet. All numbers are little-endian.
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
 *  |               session id of the sender (random)               |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |      optional fields present (4 bits), sequence number in     |
 *  |                     the session (60 bits)                     |
 *  +---------------------------------------------------------------+
 *  |                          challenge: nonce (u64)             ...
 *  |      response: nonce, or session id of the receiver (u64)   ...
 *  |          keys: count (u8), id (u32) each, newest first      ...
 *  |        address: length (u8), host in UTF-8, port (u16)      ...
 *  +---------------------------------------------------------------+
 *  |     the packet, without the first 8 bytes of its header;      |
 *  |     nothing where there are no messages                     ...
 * </pre>
 *
 * <p>An instance is reused for many packets. Not thread-safe.
 */
final class Envelope {
    /** Header flag of sealed packets. */
    static final int SEALED_FLAG = PacketDescriptor.AUTHENTICATED_FLAG;
    /** Header flag of packets on the reliable lane. */
    static final int RELIABLE_FLAG = 2;
    /** Offset of the key id, a u32. */
    static final int KEY_OFFSET = PacketDescriptor.CRC_OFFSET;
    /** Offset of the authentication tag. */
    static final int TAG_OFFSET = KEY_OFFSET + Integer.BYTES;
    /** Offset of the ciphertext. */
    static final int TEXT_OFFSET = TAG_OFFSET + AesSiv.TAG_LENGTH;
    /** Offset of the optional fields, which follow the session id and the sequence number. */
    static final int EXTRAS_OFFSET = TEXT_OFFSET + 2 * Long.BYTES;
    /** Length of the part of the packet's own header that is not transmitted: magic, version, flags and checksum. */
    static final int OMITTED = PacketDescriptor.CLUSTER_HASH_OFFSET;
    /** Bytes that an envelope without optional fields adds to a packet. */
    static final int OVERHEAD = EXTRAS_OFFSET - OMITTED;
    /** Bytes that an envelope adds if it identifies the receiver. */
    static final int ADDRESSED_OVERHEAD = OVERHEAD + Long.BYTES;

    private static final ByteOrder ORDER = PacketDescriptor.BYTE_ORDER;
    private static final int CHALLENGE = 1;
    private static final int RESPONSE = 2;
    private static final int KEYS = 4;
    private static final int ADDRESS = 8;
    private static final int FLAG_BITS = 4;

    /** The sender's session. */
    long sessionId;
    /** The packet's sequence number in that session, 60 bits. */
    long number;

    private int flags;
    private long challenge;
    private long response;
    private int keyCount;
    private final int[] keys = new int[KeyList.MAX_KEYS];
    private byte[] host = new byte[0];
    private int port;
    private int length;

    /** Returns the 8-byte header that all packets with this lane and key share. */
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

    /** Starts an envelope without optional fields. */
    void begin(final long senderSessionId, final long sequenceNumber) {
        sessionId = senderSessionId;
        number = sequenceNumber;
        flags = 0;
        length = 0;
    }

    void addChallenge(final long value) {
        add(CHALLENGE, Long.BYTES);
        challenge = value;
    }

    /**
     * Binds the packet to its receiver, which drops it unless it recognises the value. The first release with encryption ignores a
     * value that is not its nonce.
     *
     * @param value the nonce of the receiver's challenge, or else the receiver's session id
     */
    void addResponse(final long value) {
        add(RESPONSE, Long.BYTES);
        response = value;
    }

    /** Adds the ids of the keys that the sender can use. */
    void addKeys(final KeyRing ring) {
        keyCount = ring.copyIds(keys);
        add(KEYS, Byte.BYTES + keyCount * Integer.BYTES);
    }

    /** Adds the sender's advertised address, unless the host name is too long. */
    void addAddress(final byte[] utf8Host, final int senderPort) {
        if (utf8Host.length <= NodeAddress.MAX_HOST_LENGTH) {
            host = utf8Host;
            port = senderPort;
            add(ADDRESS, Byte.BYTES + host.length + Short.BYTES);
        }
    }

    private void add(final int flag, final int bytes) {
        flags |= flag;
        length += bytes;
    }

    boolean hasChallenge() {
        return (flags & CHALLENGE) != 0;
    }

    long challenge() {
        return challenge;
    }

    boolean hasResponse() {
        return (flags & RESPONSE) != 0;
    }

    long response() {
        return response;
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

    /** Returns the sender's advertised address, or null if it is absent or invalid. */
    NodeAddress addressOrNull() {
        return hasAddress() ? NodeAddress.fromUtf8OrNull(host, port) : null;
    }

    /** Returns the length of the optional fields in bytes. */
    int extrasLength() {
        return length;
    }

    /** Writes the session fields and returns the offset of the payload. */
    int write(final NioBuffer to) {
        to.putLong(TEXT_OFFSET, sessionId, ORDER);
        to.putLong(TEXT_OFFSET + Long.BYTES, number << FLAG_BITS | flags, ORDER);
        int index = EXTRAS_OFFSET;
        if (hasChallenge()) {
            to.putLong(index, challenge, ORDER);
            index += Long.BYTES;
        }
        if (hasResponse()) {
            to.putLong(index, response, ORDER);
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
     * Reads the session fields. Accepts any bytes without throwing.
     *
     * @param end the end of the decrypted text, at least {@link #EXTRAS_OFFSET}
     * @return the offset of the payload, at most {@code end}; or -1 if the optional fields are truncated
     */
    int read(final NioBuffer from, final int end) {
        sessionId = from.getLong(TEXT_OFFSET, ORDER);
        final long numberAndFlags = from.getLong(TEXT_OFFSET + Long.BYTES, ORDER);
        number = numberAndFlags >>> FLAG_BITS;
        flags = (int) numberAndFlags & (1 << FLAG_BITS) - 1;
        int index = EXTRAS_OFFSET;
        if (hasChallenge()) {
            if (end - index < Long.BYTES) {
                return -1;
            }
            challenge = from.getLong(index, ORDER);
            index += Long.BYTES;
        }
        if (hasResponse()) {
            if (end - index < Long.BYTES) {
                return -1;
            }
            response = from.getLong(index, ORDER);
            index += Long.BYTES;
        }
        if (hasKeys()) {
            index = readKeys(from, index, end);
        }
        return index >= 0 && hasAddress() ? readAddress(from, index, end) : index;
    }

    /** Skips ids beyond the local limit, because a later release may allow more keys. */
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
