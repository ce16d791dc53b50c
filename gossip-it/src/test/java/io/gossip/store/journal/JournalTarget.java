package io.gossip.store.journal;

import io.gossip.Generation;
import io.gossip.JournalException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.fuzz.FuzzTarget;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A file of a journal, read and made a store of as at a start. The first byte of an input says whether the rest is the file as it is, or the
 * bodies of records, each behind its length in two bytes: these get a header and right checksums, or little of them would be read. Whatever it
 * is, the store holds all that the file adds up to, or an error names the file.
 */
public final class JournalTarget implements FuzzTarget {
    private static final int AS_IT_IS = 1;
    private static final long SALT = 7;
    private static final JournalOwner OWNER = new JournalOwner(NodeId.of("a"), "c");
    private static final KeyedHash HASH = KeyedHash.of("c", "v1");
    private static final Path FILE = Path.of("/var/lib/gossip", JournalDescriptor.STATE_FILE);

    /** One file, which is never written. */
    private static final class OneFile implements Disk {
        private final byte[] bytes;

        OneFile(final byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public FileChannel open(final Path path, final OpenOption... options) {
            return new MemoryChannel(bytes);
        }

        @Override
        public void replace(final Path from, final Path to) throws IOException {
            throw new IOException("cannot be written");
        }

        @Override
        public void link(final Path file, final Path name) throws IOException {
            throw new IOException("cannot be written");
        }

        @Override
        public void forceDirectory(final Path directory) throws IOException {
            throw new IOException("cannot be written");
        }
    }

    @Override
    public void read(final byte[] input) {
        try {
            open(input.length > 0 && (input[0] & AS_IT_IS) == 0 ? framed(input) : input.clone());
        } catch (final JournalException e) {
            if (!e.getMessage().contains(FILE.getParent().toString())) {
                throw new AssertionError("does not name the file", e);
            }
        }
    }

    private static void open(final byte[] file) {
        final JournalState state = JournalReader.read(new OneFile(file), FILE, OWNER);
        final Recovered recovered = new Recovered(
                OWNER, FILE.getParent(), state.counter(), state.values(), state.timesLeft(), state.peers());
        final Generation life = new Generation(Math.max(1, state.counter()), 1);
        final OwnerStore store = OwnerStore.restore(
                OWNER.nodeId(), recovered.image(life, StoreLimits.defaults()), HASH, StoreLimits.defaults(), 3);
        recovered.restoreTimes(store.self());
        final int held = store.reader().snapshot(OWNER.nodeId()).entries().size();
        if (held != state.values().size()) {
            throw new AssertionError(
                    "values lost, held=" + held + " read=" + state.values().size());
        }
    }

    private static byte[] framed(final byte[] input) {
        final ByteBuffer in = ByteBuffer.wrap(input, 1, input.length - 1).order(ByteOrder.LITTLE_ENDIAN);
        final ByteBuffer header = JournalHeader.encode(OWNER, SALT);
        final int most = input.length / Short.BYTES;
        final ByteBuffer file = ByteBuffer.allocate(
                        header.remaining() + input.length + most * JournalDescriptor.RECORD_HEADER_LENGTH)
                .put(header);
        final RecordFrame frame = new RecordFrame(SALT);
        while (in.remaining() > Short.BYTES) {
            final byte[] body = new byte[Math.min(in.getShort() & 0xFFFF, in.remaining())];
            in.get(body);
            file.put(new EntryEncoder().entries(body).toRecord(frame, file.position()));
        }
        return Arrays.copyOf(file.array(), file.position());
    }

    /** @return all kinds of entries, in records and as a file */
    public static List<byte[]> samples() {
        final EntryEncoder entries = new EntryEncoder()
                .counter(5)
                .peers(new TreeMap<>(Map.of(
                        NodeAddress.parse("10.0.0.1:7946"),
                        Optional.of(NodeId.of("b")),
                        NodeAddress.parse("db-1:1"),
                        Optional.empty())))
                .rewrite(false)
                .value(new byte[] {'k'}, new byte[] {1, 2, 3})
                .timeLeft("k", 5_000_000_000L)
                .value(new byte[] {'l'}, new byte[40]);
        final byte[] body = entries.toBody();
        final byte[] removed = {JournalDescriptor.REMOVED, 1, 0, 0, 0, 'l'};
        final byte[] later = {(byte) 0xFF, 1, 0, 0, 0, 'l'};
        final byte[] input = ByteBuffer.allocate(1 + 3 * Short.BYTES + body.length + removed.length + later.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) 0)
                .putShort((short) body.length)
                .put(body)
                .putShort((short) removed.length)
                .put(removed)
                .putShort((short) later.length)
                .put(later)
                .array();
        return List.of(input, framed(input), Arrays.copyOf(framed(input), 120));
    }
}
