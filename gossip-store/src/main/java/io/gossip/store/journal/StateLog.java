package io.gossip.store.journal;

import io.gossip.Generation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.store.EntryKind;
import io.gossip.store.EntryVisitor;
import io.gossip.store.RecordCopy;
import io.gossip.store.SelfWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.random.RandomGenerator;
import org.agrona.DirectBuffer;

/**
 * The file of counter, values and peers. A write appends the changes as one record. The whole state goes to a new file instead if the changes
 * are unknown (after a new generation or an unseen purge of tombstones), if the file's content is unknown, or if the file has grown too large.
 * An append of values without a time to live allocates nothing. Not thread-safe.
 */
final class StateLog {
    /** The factor by which a file may grow after a rewrite, which bounds both disk space and write amplification. */
    private static final int MAX_GROWTH = 4;
    /** Smaller files are not worth rewriting. */
    private static final long MIN_REWRITTEN_LENGTH = 64 << 10;
    /** A rewrite consists of records of about this length. */
    private static final int RECORD_LENGTH = 1 << 20;
    /** Larger changes cause a rewrite. With one more value, this is still below the longest record. */
    private static final int MAX_APPENDED_LENGTH = 32 << 20;

    private final Path path;
    private final JournalOwner owner;
    private final Disk disk;
    private final RandomGenerator random;
    private final Queue<String> warnings;
    private final EntryEncoder entries = new EntryEncoder();
    private final TimesLeft times = new TimesLeft();
    private final EntryVisitor changeEncoder = new ChangeEncoder();

    /** Null once the store holds the values. */
    private Recovered recovered;

    /** Null before the first write. */
    private RecordCopy copy;

    /** Null while the content of the file is unknown, so that the next write must replace it. */
    private JournalFile file;

    private long rewrittenLength;
    private boolean endsWithChanges;
    private Generation generation = Generation.NONE;
    private long version;
    private volatile Map<NodeAddress, Optional<NodeId>> peers;
    private volatile boolean havePeersLeft;
    private long numberBlock;

    /** The entries of the peers and of the number block. */
    private byte[] metadata;

    private boolean isMetadataWritten;
    private long rewriteCount;

    StateLog(
            final Recovered recovered,
            final boolean havePeersLeft,
            final Disk disk,
            final RandomGenerator random,
            final Queue<String> warnings) {
        this.path = recovered.directory().resolve(JournalDescriptor.STATE_FILE);
        this.owner = recovered.owner();
        this.disk = disk;
        this.random = random;
        this.warnings = warnings;
        this.recovered = recovered;
        setMetadata(recovered.peers(), havePeersLeft);
    }

    Map<NodeAddress, Optional<NodeId>> peers() {
        return peers;
    }

    /** Sets the peers for the next write. An empty map keeps the earlier ones. */
    @SuppressWarnings("ReferenceEquality") // the caller repeats the same map while the members stay the same
    void peers(final Map<NodeAddress, Optional<NodeId>> known) {
        if (known != peers && !known.isEmpty()) {
            setMetadata(known, false);
        }
    }

    boolean havePeersLeft() {
        return havePeersLeft;
    }

    void markPeersLeft() {
        setMetadata(peers, !peers.isEmpty());
    }

    long numberBlock() {
        return numberBlock;
    }

    void reserveNumbers(final long block) {
        if (block > numberBlock) {
            numberBlock = block;
            setMetadata(peers, havePeersLeft);
        }
    }

    private void setMetadata(final Map<NodeAddress, Optional<NodeId>> next, final boolean haveLeft) {
        entries.clear().peers(next);
        if (haveLeft) {
            entries.peersLeft();
        }
        if (numberBlock > 0) {
            entries.numberBlock(numberBlock);
        }
        final byte[] encoded = entries.toBody();
        isMetadataWritten &= Arrays.equals(encoded, metadata);
        metadata = encoded;
        peers = next;
        havePeersLeft = haveLeft;
    }

    long rewriteCount() {
        return rewriteCount;
    }

    /** Notes that the store now holds the recovered values, as the first writes of a generation. */
    void onRestored(final Generation first, final long lastVersion) {
        generation = first;
        version = lastVersion;
        times.begin(recovered.timesLeft());
        recovered = null;
    }

    /** Writes a counter durably, or leaves that to the next write if the file must be replaced. */
    void raiseCounter(final long counter) throws IOException {
        if (canAppend()) {
            appendCounter(counter);
        } else if (recovered != null) {
            rewriteRecovered(counter);
        }
    }

    /** Appends a record after the last changes, so that damage to them cannot pass for a torn append. */
    void seal(final long counter) throws IOException {
        if (endsWithChanges && canAppend()) {
            appendCounter(counter);
        }
    }

    /**
     * Writes the changes durably, and returns whether there were any.
     *
     * @param self the same record in each call
     * @param areTimesExact whether to save all times to live, rather than those that have halved
     */
    boolean write(final SelfWriter self, final long nowNs, final long counter, final boolean areTimesExact)
            throws IOException {
        times.advanceTo(nowNs);
        try {
            if (canAppend() && !isOutgrown() && tryEncodeChanges(self, nowNs, areTimesExact)) {
                return appendChanges();
            }
            rewriteAll(self, nowNs, counter);
            return true;
        } finally {
            times.use(Map.of());
            if (copy != null) {
                copy.clear();
            }
        }
    }

    /** Returns whether the next start would find all that was written. If not, the next write replaces the file. */
    boolean isInPlace() {
        return check(true);
    }

    /** An append to a truncated file would restore its length, and hide the gap from later checks. */
    private boolean canAppend() {
        return check(false);
    }

    private boolean check(final boolean includesName) {
        try {
            if (file != null && !(includesName ? file.isInPlace() : file.hasOwnLength())) {
                close();
                warnings.add("the journal of a running node was deleted or replaced, and is written again, path=" + path
                        + "; exclude the directory from cleanups");
            }
        } catch (final IOException e) {
            // If the fault lasts, the rewrite reports it.
            close();
        }
        return file != null;
    }

    private boolean isOutgrown() {
        return file.length() > Math.max(MIN_REWRITTEN_LENGTH, MAX_GROWTH * rewrittenLength);
    }

    private void copyAfter(
            final SelfWriter self, final long versionExclusive, final List<String> expiringKeys, final long nowNs) {
        if (copy == null) {
            copy = self.copyAfter(versionExclusive, expiringKeys, nowNs);
        } else {
            copy.refill(versionExclusive, expiringKeys, nowNs);
        }
        times.use(copy.hasTimesLeft() ? copy.timesLeftNs() : Map.of());
    }

    /** Returns false if the changes are unknown, or too large for one record. */
    private boolean tryEncodeChanges(final SelfWriter self, final long nowNs, final boolean areTimesExact) {
        final List<String> expiringKeys = areTimesExact ? times.allKeys() : times.dueKeys();
        copyAfter(self, version, expiringKeys, nowNs);
        if (!copy.generation().equals(generation) || copy.purgeFloor() > version) {
            return false;
        }
        entries.clear();
        copy.forEachEntry(changeEncoder);
        times.update(expiringKeys, areTimesExact, entries);
        if (!isMetadataWritten) {
            entries.entries(metadata);
        }
        return entries.length() <= MAX_APPENDED_LENGTH;
    }

    private boolean appendChanges() throws IOException {
        final boolean hasChanges = entries.length() > 0;
        if (hasChanges) {
            append();
            endsWithChanges = true;
            isMetadataWritten = true;
        }
        version = copy.version();
        return hasChanges;
    }

    private void appendCounter(final long counter) throws IOException {
        entries.clear().counter(counter);
        append();
        endsWithChanges = false;
    }

    private void append() throws IOException {
        try {
            file.append(entries);
            file.force();
        } catch (final Throwable e) {
            close();
            throw e;
        }
    }

    private void rewriteRecovered(final long counter) throws IOException {
        try (Rewrite rewrite = new Rewrite(counter)) {
            for (final Map.Entry<String, byte[]> entry : recovered.values().entrySet()) {
                rewrite.makeRoom();
                entries.value(entry.getKey().getBytes(StandardCharsets.UTF_8), entry.getValue());
                final Long leftNs = recovered.timesLeft().get(entry.getKey());
                if (leftNs != null) {
                    entries.timeLeft(entry.getKey(), leftNs);
                }
            }
            rewrite.commit();
        }
    }

    private void rewriteAll(final SelfWriter self, final long nowNs, final long counter) throws IOException {
        // Windows cannot replace a file that is open.
        close();
        try (Rewrite rewrite = new Rewrite(counter)) {
            times.clear();
            copyAfter(self, 0, List.of(), nowNs);
            copy.forEachEntry(rewrite);
            rewrite.commit();
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
        generation = copy.generation();
        version = copy.version();
    }

    void close() {
        final JournalFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }

    /** Encodes the entries of an append. */
    private final class ChangeEncoder implements EntryVisitor {
        @Override
        public void onEntry(
                final long entryVersion,
                final int kind,
                final DirectBuffer buffer,
                final int keyOffset,
                final int keyLength,
                final int valueOffset,
                final int valueLength) {
            if (entries.length() > MAX_APPENDED_LENGTH) {
                return; // a new file is written anyway
            }
            if (kind == EntryKind.SET) {
                entries.value(buffer, keyOffset, keyLength, valueOffset, valueLength);
                times.onValue(buffer, keyOffset, keyLength, entries);
            } else if (kind == EntryKind.TOMBSTONE) {
                entries.removed(buffer, keyOffset, keyLength);
            }
        }
    }

    /** A new file, which is filled record by record and then replaces the current one. */
    private final class Rewrite implements EntryVisitor, AutoCloseable {
        private final JournalFile next;

        Rewrite(final long counter) throws IOException {
            entries.clear().counter(counter).entries(metadata);
            next = JournalFile.create(disk, path, owner, random.nextLong());
        }

        /** Begins another record if the current one is full. */
        void makeRoom() throws IOException {
            if (entries.length() >= RECORD_LENGTH) {
                next.append(entries.rewrite(true));
                entries.clear();
            }
        }

        @Override
        public void onEntry(
                final long entryVersion,
                final int kind,
                final DirectBuffer buffer,
                final int keyOffset,
                final int keyLength,
                final int valueOffset,
                final int valueLength) {
            if (kind == EntryKind.SET) {
                try {
                    makeRoom();
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
                changeEncoder.onEntry(entryVersion, kind, buffer, keyOffset, keyLength, valueOffset, valueLength);
            }
        }

        void commit() throws IOException {
            next.append(entries.rewrite(false));
            next.moveToName();
            file = next;
            rewrittenLength = next.length();
            endsWithChanges = false;
            isMetadataWritten = true;
            rewriteCount++;
        }

        @Override
        public void close() {
            if (file == null) {
                next.close();
            }
        }
    }
}
