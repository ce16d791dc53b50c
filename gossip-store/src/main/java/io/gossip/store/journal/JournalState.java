package io.gossip.store.journal;

import static io.gossip.store.journal.JournalDescriptor.COUNTER;
import static io.gossip.store.journal.JournalDescriptor.ENTRY_HEADER_LENGTH;
import static io.gossip.store.journal.JournalDescriptor.FIRST_OPTIONAL_KIND;
import static io.gossip.store.journal.JournalDescriptor.NUMBER_BLOCK;
import static io.gossip.store.journal.JournalDescriptor.PEERS;
import static io.gossip.store.journal.JournalDescriptor.PEERS_LEFT;
import static io.gossip.store.journal.JournalDescriptor.PEER_IDS;
import static io.gossip.store.journal.JournalDescriptor.REMOVED;
import static io.gossip.store.journal.JournalDescriptor.REWRITE;
import static io.gossip.store.journal.JournalDescriptor.TIME;
import static io.gossip.store.journal.JournalDescriptor.VALUE;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** What the records of a file add up to. One thread. */
final class JournalState {
    private static final long MAX_TIME_NS = TimeUnit.DAYS.toNanos(3_650);

    private final SortedMap<String, byte[]> values = new TreeMap<>();
    private final SortedMap<String, Long> timesLeft = new TreeMap<>();
    private Map<NodeAddress, Optional<NodeId>> peers = Map.of();
    private boolean havePeersLeft;
    private long counter;
    private long numberBlock;
    private boolean isNumberBlockNext;
    private boolean hasRecords;
    private boolean hasRewriteEntries;
    private boolean isRewriteContinued;
    private long discardedLength;

    /** {@return whether there was no file} A file without a record is refused. */
    boolean isMissing() {
        return !hasRecords;
    }

    /** {@return whether another record must follow, because the rewrite is not complete} */
    boolean isInRewrite() {
        return !hasRecords || isRewriteContinued;
    }

    /** {@return whether the file says where its rewrite ends} */
    boolean hasRewriteEntries() {
        return hasRewriteEntries;
    }

    /** {@return the number of bytes after the last whole record} */
    long discardedLength() {
        return discardedLength;
    }

    void discardedLength(final long length) {
        discardedLength = length;
    }

    /** {@return the highest counter noted, 0 when there is none} */
    long counter() {
        return counter;
    }

    /** {@return live values by key} */
    SortedMap<String, byte[]> values() {
        return values;
    }

    /** {@return nanoseconds left, from 1, of those of the values that do not stay} */
    SortedMap<String, Long> timesLeft() {
        return timesLeft;
    }

    Map<NodeAddress, Optional<NodeId>> peers() {
        return Collections.unmodifiableMap(peers);
    }

    long numberBlock() {
        return numberBlock;
    }

    boolean havePeersLeft() {
        return havePeersLeft;
    }

    void dropPeers() {
        havePeersLeft = false;
        peers = Map.of();
    }

    void raiseCounter(final long other) {
        counter = Math.max(counter, other);
    }

    /**
     * Applies the body of one record.
     *
     * @return null, or what is wrong with it: a record that passed its checks and makes no sense was written by a later
     *     version
     */
    String apply(final byte[] body) {
        final ByteBuffer in = reading(body);
        hasRecords = true;
        String fault = null;
        while (fault == null && in.hasRemaining()) {
            fault = applyNext(in);
        }
        return fault;
    }

    private static ByteBuffer reading(final byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }

    private String applyNext(final ByteBuffer in) {
        if (in.remaining() < ENTRY_HEADER_LENGTH) {
            return "entryHeader=cut";
        }
        final int kind = in.get() & 0xFF;
        final int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            return "entryLength=" + length;
        }
        final byte[] payload = take(in, length);
        return switch (kind) {
            case COUNTER -> applyCounter(payload);
            case VALUE -> applyValue(payload);
            case REMOVED -> applyRemoved(payload);
            case PEERS -> applyPeers(payload);
            case TIME -> applyTime(payload);
            case REWRITE -> applyRewrite(payload);
            case PEER_IDS -> applyPeerIds(payload);
            case PEERS_LEFT -> {
                havePeersLeft = true;
                yield null;
            }
            case NUMBER_BLOCK -> {
                isNumberBlockNext = true;
                yield null;
            }
            default -> kind >= FIRST_OPTIONAL_KIND ? null : "entryKind=" + kind;
        };
    }

    private static byte[] take(final ByteBuffer in, final int length) {
        final byte[] taken = new byte[length];
        in.get(taken);
        return taken;
    }

    private String applyCounter(final byte[] payload) {
        if (payload.length != Long.BYTES) {
            return "counterLength=" + payload.length;
        }
        final long noted = reading(payload).getLong();
        if (noted < 1) {
            return "counter=" + noted;
        }
        if (isNumberBlockNext) {
            isNumberBlockNext = false;
            numberBlock = Math.max(numberBlock, noted);
        } else {
            raiseCounter(noted);
        }
        return null;
    }

    private String applyValue(final byte[] payload) {
        final int keyLength = payload.length == 0 ? 0 : payload[0] & 0xFF;
        if (keyLength == 0 || keyLength >= payload.length) {
            return "keyLength=" + keyLength;
        }
        final byte[] key = Arrays.copyOfRange(payload, 1, 1 + keyLength);
        final String name = text(key);
        final String fault = faultOf(name, key);
        if (fault == null) {
            values.put(name, Arrays.copyOfRange(payload, 1 + keyLength, payload.length));
            timesLeft.remove(name);
        }
        return fault;
    }

    private static String text(final byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    /** {@return null when the store takes that key, and keeps it as these bytes} */
    private static String faultOf(final String name, final byte[] utf8) {
        try {
            return Arrays.equals(StoreKey.bytes(name).toUtf8(), utf8) ? null : "key=malformed";
        } catch (final InvalidValueException e) {
            return "key=refused: " + e.getMessage();
        }
    }

    private String applyRemoved(final byte[] payload) {
        final String key = text(payload);
        values.remove(key);
        timesLeft.remove(key);
        return null;
    }

    private String applyTime(final byte[] payload) {
        if (payload.length <= Long.BYTES) {
            return "timeLength=" + payload.length;
        }
        final ByteBuffer in = reading(payload);
        final long leftNs = in.getLong();
        final byte[] utf8 = take(in, in.remaining());
        final String key = text(utf8);
        if (leftNs < 1 || leftNs > MAX_TIME_NS || !values.containsKey(key)) {
            final String fault = faultOf(key, utf8);
            return fault == null ? "key=" + key + " timeLeftNs=" + leftNs : fault;
        }
        timesLeft.put(key, leftNs);
        return null;
    }

    private String applyPeers(final byte[] payload) {
        final Map<NodeAddress, Optional<NodeId>> listed = new LinkedHashMap<>();
        final ByteBuffer in = reading(payload);
        while (in.hasRemaining()) {
            final int hostLength = in.get() & 0xFF;
            if (hostLength + Short.BYTES > in.remaining()) {
                return "peer=cut";
            }
            final byte[] host = take(in, hostLength);
            final NodeAddress peer = NodeAddress.fromUtf8OrNull(host, in.getShort() & 0xFFFF);
            if (peer == null) {
                return "peer=malformed";
            }
            listed.put(peer, Optional.empty());
        }
        peers = listed;
        havePeersLeft = false;
        return null;
    }

    private String applyPeerIds(final byte[] payload) {
        final ByteBuffer in = reading(payload);
        for (final Map.Entry<NodeAddress, Optional<NodeId>> peer : peers.entrySet()) {
            final int length = in.hasRemaining() ? in.get() & 0xFF : 0;
            if (length > in.remaining()) {
                return "peerId=cut";
            }
            peer.setValue(Optional.ofNullable(NodeId.fromUtf8OrNull(take(in, length))));
        }
        return null;
    }

    private String applyRewrite(final byte[] payload) {
        if (payload.length != 1) {
            return "rewriteLength=" + payload.length;
        }
        hasRewriteEntries = true;
        isRewriteContinued = payload[0] != 0;
        return null;
    }
}
