package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Reads the values of all nodes from local memory, and writes this node's own. Reading never blocks and never waits for a writer; every
 * method may be called from any thread. Reading a node's record gives one version of it, never a mix of two.
 *
 * <p>Replacing a value of up to 64 encoded bytes by another such value is lock-free, if neither has a time to live. All other writes share a
 * lock: new keys, longer values, times to live, deletions and batches. Overwrites wait while one of those runs. In a few cases, such as a
 * shortage of memory, an overwrite takes the lock too; docs/memory-and-latency.md lists them.
 *
 * <p>Lock-free overwrites need a second log and a table on the heap, which the store reserves at the first write of a value of up to 64 bytes.
 * A record of more than about 1 MiB that has had no value of up to 8 bytes reserves them only at its first overwrite, which takes the lock.
 */
public interface GossipStore {
    /**
     * Makes a store without a network, as that of a {@link Gossiper} that is never started. It needs no close. Nothing in it expires.
     *
     * @return a builder with the defaults of its documentation
     */
    static GossipStoreBuilder builder() {
        return new GossipStoreBuilder();
    }

    /** {@return this node} */
    NodeId nodeId();

    /**
     * Writes one key of this node; visible to its readers at return.
     *
     * @param key the key
     * @param value the value, not null
     * @param <T> type of the value
     * @throws InvalidValueException when an argument is null (to delete a key use {@link #removeSelf})
     * @throws LimitExceededException when the value is too long or this node has too many keys
     */
    <T> void updateSelf(StoreKey<T> key, T value);

    /**
     * Writes a {@code long}. With the codec {@link ValueCodec#int64} it neither boxes nor allocates.
     *
     * @param key the key
     * @param value the value
     * @throws InvalidValueException if the key is null
     * @throws LimitExceededException if the value is too long or this node has too many keys
     */
    default void updateSelf(final StoreKey<Long> key, final long value) {
        updateSelf(key, Long.valueOf(value));
    }

    /**
     * Writes a {@code double}. With the codec {@link ValueCodec#float64} it neither boxes nor allocates.
     *
     * @param key the key
     * @param value the value
     * @throws InvalidValueException if the key is null
     * @throws LimitExceededException if the value is too long or this node has too many keys
     */
    default void updateSelf(final StoreKey<Double> key, final double value) {
        updateSelf(key, Double.valueOf(value));
    }

    /**
     * Writes a value that is encoded already, without allocating. The bytes are copied before this returns.
     *
     * @param key the key; its codec is not used, so the bytes must be in the form that readers of the key expect
     * @param buffer holds the value
     * @param offset where the value starts
     * @param length the length of the value in bytes
     * @throws InvalidValueException if an argument is null or the range is outside the buffer
     * @throws LimitExceededException if the value is too long or this node has too many keys
     */
    default void updateSelf(final StoreKey<?> key, final DirectBuffer buffer, final int offset, final int length) {
        updateSelf(
                StoreKey.bytes(Arguments.notNull(key, "key").name()),
                ValueCodec.bytes().decode(buffer, offset, length));
    }

    /**
     * Writes one key of this node that it deletes again after a time, unless the key is written anew before. Only a running node deletes:
     * before start and after stop values stay, and those that are over their time go at the next start. Values of a dead node stay until it
     * is forgotten.
     *
     * @param key the key
     * @param value the value, not null
     * @param ttl 1 millisecond to 3,650 days
     * @param <T> type of the value
     * @throws InvalidValueException when an argument is null or the time out of range
     * @throws LimitExceededException when the value is too long or this node has too many keys
     */
    <T> void updateSelf(StoreKey<T> key, T value, Duration ttl);

    /**
     * Writes several keys of this node in one step: no reader here or elsewhere sees only some of them.
     *
     * @param writes called once, on the calling thread; when it throws, nothing is written
     * @throws InvalidValueException when it is null
     * @throws LimitExceededException when a value is too long or this node would have too many keys
     */
    void updateSelf(Consumer<Batch> writes);

    /**
     * Deletes one key of this node.
     *
     * @param key the key
     * @return whether there was a value
     * @throws InvalidValueException when the key is null
     */
    boolean removeSelf(StoreKey<?> key);

    /** Returns UP while this node is in quorum. */
    NodeStatus selfStatus();

    /**
     * Overrides the status of this node, on this node only, until its state machine sets another one: when a member comes, goes or is
     * suspected, at a declaration, a timeout, a start or a stop. The state machine itself is not changed.
     *
     * @param status any
     * @throws InvalidValueException when it is null
     */
    default void updateSelfStatus(final NodeStatus status) {
        updateNodeStatus(nodeId(), status);
    }

    /**
     * Gives the application's opinion of a node, in place of this node's own. It stays on this node: if the application is wrong, so is
     * this node's quorum. It holds until this node next sees the member come, fail, leave or restart. For this node itself, it is as {@link
     * #updateSelfStatus}. Visible in {@link #view} at return.
     *
     * @param node a shown node
     * @param status any
     * @throws InvalidValueException when an argument is null
     * @throws UnknownNodeException when the node is not shown here
     */
    void updateNodeStatus(NodeId node, NodeStatus status);

    /**
     * Declares one more node. It is shown with this status, as after {@link #updateNodeStatus}; a new node that is known to be alive is UP.
     * A node that is declared already keeps its address and values. If it is a quorum member, the quorum counts it from now on. In
     * {@linkplain MembershipMode#OPEN open} membership a declared node is shown once it has joined, and members count without a
     * declaration. Visible in {@link #view} at return.
     *
     * @param node may be this one, whose failure domain this declares then
     * @param status any
     * @param quorumMember whether it counts for quorum
     * @param clusterDomain failure domain, may be empty, at most {@value NodeUpdate#MAX_DOMAIN_LENGTH} bytes of UTF-8
     * @throws InvalidValueException when an argument is null, or the domain over-long or with control characters
     */
    void addNode(NodeId node, NodeStatus status, boolean quorumMember, String clusterDomain);

    /**
     * Takes one node out of the declaration. It is hidden, and the quorum no longer counts it. If it is declared again, it is back with its
     * values. In {@linkplain MembershipMode#OPEN open} membership members stay shown, declared or not. This node itself stays shown and can
     * write, but is no quorum member. Visible in {@link #view} at return.
     *
     * @param node the node
     * @throws InvalidValueException when it is null
     * @throws UnknownNodeException when it is another node that is not declared
     */
    void removeNode(NodeId node);

    /**
     * Declares which failure domains are active, in place of all declared before; a domain that is not listed is inactive. This matters if
     * the quorum provider {@linkplain QuorumProvider#goesByDomains uses domains}. Visible in {@link #view} at return.
     *
     * @param activeMap state by domain, copied
     * @return whether it differs from what was declared before
     * @throws InvalidValueException when the map, a key or a value is null, or a domain is over-long or holds control characters
     */
    default boolean updateClusterDomainsActiveMap(final Map<String, ClusterDomainState> activeMap) {
        throw new UnsupportedOperationException(
                "this implementation does not support failure domains, activeMap=" + activeMap);
    }

    /**
     * Returns the values of one key of all members that are up, this node included.
     *
     * @param key the key
     * @param <T> type of the values
     * @return a fresh map in the order of ids; without members that have no such key, or whose bytes do not decode
     * @throws InvalidValueException when the key is null
     */
    default <T> Map<NodeId, T> values(final StoreKey<T> key) {
        final Map<NodeId, T> values = new TreeMap<>();
        storeKeyValue(key).forEach((id, published) -> {
            if (published.status().countsAsUp()) {
                published.value().ifPresent(value -> values.put(id, value));
            }
        });
        return values;
    }

    /**
     * Returns every shown node's value of a key, including nodes that are down. A shown node appears when it holds the key, with the value, and when it has published no key
     * at all, with an empty one; nodes with an {@linkplain NodeStatus#isValid invalid} status do not appear.
     *
     * @param key the key
     * @param <T> type of the value
     * @return a fresh map; bytes that do not decode are an entry with the error
     * @throws InvalidValueException when the key is null
     */
    <T> Map<NodeId, NodeValue<T>> storeKeyValue(StoreKey<T> key);

    /**
     * The same for undecoded bytes.
     *
     * @param key the key's name
     * @return a fresh map
     * @throws InvalidValueException when it is no valid key
     */
    default Map<NodeId, NodeValue<byte[]>> storeKeyValue(final String key) {
        return storeKeyValue(StoreKey.bytes(key));
    }

    /**
     * {@return names of all live keys of all shown nodes, whatever their status; a fresh set}
     *
     * <p>The names that begin with {@code gossip.} belong to this library. Spare them when you clear a node's values, or the node loses its zone,
     * and a voter its reservations and its bound on fencing tokens.
     */
    Set<String> storeKeys();

    /**
     * One node's value.
     *
     * @param node the node
     * @param key the key
     * @param <T> type of the value
     * @return the value, or empty when the node is not shown here or has no such key
     * @throws InvalidValueException when an argument is null
     * @throws CodecException when the bytes do not decode
     */
    <T> Optional<T> value(NodeId node, StoreKey<T> key);

    /**
     * Returns a handle that reads one node's value repeatedly, without a lookup and without allocating.
     *
     * @param node the node, which may be this one and need not be known yet
     * @param key the key
     * @param <T> type of the value
     * @return a new handle, for use by one thread at a time
     * @throws InvalidValueException if an argument is null
     */
    default <T> ValueHandle<T> handle(final NodeId node, final StoreKey<T> key) {
        return new VisitingHandle<>(this, node, key);
    }

    /**
     * Reads one node's value as bytes; allocates nothing once the calling thread has read one as long before.
     *
     * @param node the node
     * @param key the key; its codec plays no part
     * @param visitor called at most once, on this thread; it may read and write
     * @return whether the node is shown here and has such a key
     * @throws InvalidValueException when an argument is null
     */
    boolean read(NodeId node, StoreKey<?> key, ValueVisitor visitor);

    /**
     * Reads the values of one key as bytes, of each node at a version of its own; allocates nothing once the calling
     * thread has read one as long before.
     *
     * @param key the key; its codec plays no part
     * @param visitor called for each shown node of valid status that has such a key, on this thread; it may read and
     *     write
     * @return how many there were
     * @throws InvalidValueException when an argument is null
     */
    int forEachValue(StoreKey<?> key, NodeValueVisitor visitor);

    /**
     * Returns the entries under a prefix of all members that are up, this node included. The entries of one member belong to one version
     * of its record. The cost follows the size of the records, so use {@link Gossiper#subscribeToPrefix} instead of polling.
     *
     * @param prefix selects the keys
     * @param <T> the type of the values
     * @return fresh sorted maps, by owner and then by the key's name without the prefix. Values that do not decode are omitted, and so are
     *     members without entries
     * @throws InvalidValueException if the prefix is null
     */
    default <T> Map<NodeId, Map<String, T>> entries(final KeyPrefix<T> prefix) {
        final Map<NodeId, Map<String, T>> entries = new TreeMap<>();
        forEachEntry(prefix, (owner, buffer, keyOffset, keyLength, valueOffset, valueLength) -> {
            final String suffix = buffer.getStringWithoutLengthUtf8(keyOffset, keyLength)
                    .substring(prefix.text().length());
            try {
                final T value = prefix.key(suffix).decode(owner, buffer, valueOffset, valueLength);
                entries.computeIfAbsent(owner, absent -> new TreeMap<>()).put(suffix, value);
            } catch (final CodecException e) {
                // Omitted, as in values().
            }
        });
        return entries;
    }

    /**
     * Visits the entries under a prefix of all members that are up, this node included, as bytes and in no particular order. Unlike
     * {@link #forEachValue}, it skips members that are down. On a node it allocates nothing once the calling thread has read a record as
     * large; the default implementation copies {@link #localState}.
     *
     * @param prefix selects the keys; its codec is not used
     * @param visitor called on this thread; it may read and write
     * @return the number of entries
     * @throws InvalidValueException if an argument is null
     */
    default int forEachEntry(final KeyPrefix<?> prefix, final PrefixVisitor visitor) {
        Arguments.notNull(prefix, "prefix");
        Arguments.notNull(visitor, "visitor");
        int count = 0;
        for (final NodeInfo node : localState().values()) {
            for (final Map.Entry<String, NodeInfo.Entry> entry : node.entries().entrySet()) {
                if (node.status().countsAsUp()
                        && entry.getKey().startsWith(prefix.text())
                        && !entry.getValue().isTombstone()) {
                    final byte[] key = entry.getKey().getBytes(StandardCharsets.UTF_8);
                    final byte[] value = entry.getValue().value().orElseThrow();
                    final byte[] both = Arrays.copyOf(key, key.length + value.length);
                    System.arraycopy(value, 0, both, key.length, value.length);
                    visitor.onEntry(node.id(), NioBuffer.wrapping(both), 0, key.length, key.length, value.length);
                    count++;
                }
            }
        }
        return count;
    }

    /**
     * Merges records that the application got elsewhere, from {@link #localState} of another node for instance. A record replaces an older
     * one as a whole, by generation and version, and is ignored if it is older. Its status, quorum membership, domain, address and times
     * are ignored. A record about this node itself is never merged. If it is newer than what this running node has written, the node starts
     * a new generation, as it does when a peer sends such a record. Records of nodes that are neither members nor declared are ignored;
     * those of members that are not declared are kept and not shown. Values of a declared node that has not joined are visible here only,
     * and are not replicated. Entries of kinds that a later release adds are not in such records.
     *
     * <p>Visible at return. While the node runs its protocol thread merges, and this waits for it, up to 5 s.
     *
     * @param records by id
     * @throws InvalidValueException when the map, a key or a record is null, a record's id is not its key, or no node can have published
     *     it: two writes with one number, a version without a generation, a purge floor without its write. Nothing was merged
     * @throws LimitExceededException when a record has more keys than this store holds for one node: nothing was merged. Or when there is
     *     no room for one, by {@link StoreLimits} or the JVM's memory: all others were merged
     * @throws LifecycleException on the thread that drives the node, and while it starts or stops
     * @throws GossipTimeoutException when the protocol thread is held up; then it merges later
     * @throws GossipException when the thread is interrupted, which does not wait then; likewise
     */
    void update(Map<NodeId, NodeInfo> records);

    /** {@return everything shown, by node: a deep copy, whose values {@link NodeInfo#value} reads} */
    Map<NodeId, NodeInfo> localState();

    /**
     * {@return what is known of it: a deep copy}
     *
     * @param node the node
     * @throws InvalidValueException when the node is null
     * @throws UnknownNodeException when it is not shown here
     */
    NodeInfo localNodeInfo(NodeId node);

    /** {@return what this node says about itself} */
    NodeMetaInfo metaInfo();

    /** Returns the members and the quorum as this node sees them. */
    ClusterView view();
}
