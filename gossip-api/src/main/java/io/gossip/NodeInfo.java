package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * All that is known here about one node: what its owner published (generation, version, purgeFloor, entries) and what
 * this node thinks of it (the rest). Deeply immutable: any thread may keep and read it.
 *
 * @param id the node
 * @param generation that of the published state; {@link Generation#NONE} when nothing has been heard
 * @param version number of the owner's last write seen, 0 when it wrote nothing
 * @param purgeFloor tombstones up to this version are gone, 0 to version
 * @param purgeVersion number of the write that raised the floor to that, above it; 0 when there was none, or it is not known
 * @param entries by key: the last write of each, tombstones included; copied, iterates in the order of keys
 * @param status local opinion
 * @param quorumMember as declared here
 * @param clusterDomain as declared here or learned from the node, 0 to {@value NodeUpdate#MAX_DOMAIN_LENGTH} bytes of UTF-8
 * @param address as declared or heard, if any
 * @param lastUpdate local time of the last publish or accepted sign of life, for display only
 */
public record NodeInfo(
        NodeId id,
        Generation generation,
        long version,
        long purgeFloor,
        long purgeVersion,
        Map<String, Entry> entries,
        NodeStatus status,
        boolean quorumMember,
        String clusterDomain,
        Optional<NodeAddress> address,
        Instant lastUpdate)
        implements PlainData {

    /**
     * @throws InvalidValueException when a component, a key or an entry is null, a version out of its range, a tombstone
     *     not above the purge floor, or a key or the domain malformed
     */
    public NodeInfo {
        Arguments.notNull(id, "id");
        Arguments.notNull(generation, "generation");
        Arguments.inRange(version, 0, Long.MAX_VALUE, "version");
        Arguments.inRange(purgeFloor, 0, version, "purgeFloor");
        Arguments.notNull(status, "status");
        Checks.utf8OrEmpty(clusterDomain, NodeUpdate.MAX_DOMAIN_LENGTH, "clusterDomain");
        Arguments.notNull(address, "address");
        Arguments.notNull(lastUpdate, "lastUpdate");
        entries = Checks.sortedCopy(entries, "entries");
        checkEntries(entries, version, purgeFloor);
        if (purgeVersion != 0) {
            final long max = purgeFloor == 0 ? 0 : version;
            Arguments.inRange(purgeVersion, Math.min(purgeFloor + 1, max), max, "purgeVersion");
        }
    }

    /**
     * The same where it is not known which write raised the purge floor, if any did.
     *
     * @throws InvalidValueException as above
     */
    public NodeInfo(
            final NodeId id,
            final Generation generation,
            final long version,
            final long purgeFloor,
            final Map<String, Entry> entries,
            final NodeStatus status,
            final boolean quorumMember,
            final String clusterDomain,
            final Optional<NodeAddress> address,
            final Instant lastUpdate) {
        this(id, generation, version, purgeFloor, 0, entries, status, quorumMember, clusterDomain, address, lastUpdate);
    }

    /**
     * Reads one of the entries.
     *
     * @param key its key
     * @param <T> type of the value
     * @return the value; empty when there is none, or it was deleted
     * @throws InvalidValueException when the key is null
     * @throws CodecException when the bytes are no such value
     */
    public <T> Optional<T> value(final StoreKey<T> key) {
        return Entry.read(entries, id, key);
    }

    /** Refuses what no replica holds, whatever it was sent: reading what is held never fails. */
    private static void checkEntries(final Map<String, Entry> entries, final long version, final long purgeFloor) {
        entries.forEach((key, entry) -> {
            Checks.utf8(key, StoreKey.MAX_LENGTH, "key");
            if (entry.isTombstone() && entry.version <= purgeFloor) {
                throw new InvalidValueException("tombstone not above the purge floor, key='" + Checks.shown(key)
                        + "' entryVersion=" + entry.version + " purgeFloor=" + purgeFloor);
            }
            Arguments.inRange(entry.version, 1, version, "entryVersion");
        });
    }

    /** One key's last write. Immutable. */
    public static final class Entry implements PlainData {
        private final long version;
        private final byte[] value;

        private Entry(final long version, final byte[] value) {
            Arguments.inRange(version, 1, Long.MAX_VALUE, "entryVersion");
            this.version = version;
            this.value = value;
        }

        /**
         * {@return a live entry}
         *
         * @param version number of the write, from 1
         * @param value bytes, copied
         * @throws InvalidValueException when the version is below 1 or the value null
         */
        public static Entry of(final long version, final byte[] value) {
            return new Entry(version, Arguments.notNull(value, "value").clone());
        }

        /**
         * {@return a tombstone}
         *
         * @param version number of the deletion, from 1
         * @throws InvalidValueException when the version is below 1
         */
        public static Entry tombstone(final long version) {
            return new Entry(version, null);
        }

        /** @return the value of a key among the entries of an owner, if there is one */
        static <T> Optional<T> read(final Map<String, Entry> entries, final NodeId owner, final StoreKey<T> key) {
            final Entry entry = entries.get(Arguments.notNull(key, "key").name());
            return entry == null || entry.isTombstone()
                    ? Optional.empty()
                    : Optional.of(key.decode(owner, NioBuffer.wrapping(entry.value), 0, entry.value.length));
        }

        /** {@return number of the write} */
        public long version() {
            return version;
        }

        /** {@return whether the key was deleted} */
        public boolean isTombstone() {
            return value == null;
        }

        /** {@return the length of the value in bytes, or 0 for a tombstone} */
        public int valueLength() {
            return isTombstone() ? 0 : value.length;
        }

        /** {@return a copy of the bytes; empty for a tombstone} */
        public Optional<byte[]> value() {
            return Optional.ofNullable(value).map(byte[]::clone);
        }

        /** @return its {@code version} and {@code value}: bytes, which are Base64 in JSON, or null for a tombstone */
        @Override
        public Map<String, Object> toMap() {
            final Map<String, Object> map = new LinkedHashMap<>();
            map.put("version", version);
            map.put("value", value == null ? null : value.clone());
            return map;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Entry that && version == that.version && Arrays.equals(value, that.value);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(version) * 31 + Arrays.hashCode(value);
        }

        @Override
        public String toString() {
            return version + (value == null ? ":deleted" : ":" + value.length + "B");
        }
    }
}
