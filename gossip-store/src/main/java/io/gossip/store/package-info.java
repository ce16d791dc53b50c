/**
 * Records of all owners and the rules by which replicas merge them. One thread merges and cuts ({@link
 * io.gossip.store.Replica}), any thread reads ({@link io.gossip.store.OwnerReader}), any thread writes this node's own
 * record ({@link io.gossip.store.SelfWriter}). No clock, no I/O, no randomness. Called by the protocol core; depends on
 * the API and on Agrona's buffer interfaces.
 *
 * <p>Inside, the rules of docs/merge.md are methods of three classes, {@code MergeRules} for the receiver, {@code
 * CutRules} for the sender and {@code SelfRules} for the owner, so that the code reads as the rules do and a test can
 * switch one off.
 *
 * <h2>Groups</h2>
 *
 * The internal types form five groups, which {@code OwnRecordStore} assembles. A group uses only later ones. {@code StoreGroupsTest} lists
 * their types, and the few exceptions with their reasons. In a node, the merging thread is the protocol thread.
 *
 * <ol>
 *   <li><b>Reading</b> ({@code ViewReader}): any thread, without a lock.
 *   <li><b>Replicas and deltas</b> ({@code PeerReplica}): the merging thread. Other threads only look up records in {@code OwnerTable}.
 *   <li><b>The own record</b> ({@code SelfRecord}): the thread that holds the writers' lock. A writer encodes its values before it takes
 *       the lock.
 *   <li><b>Overwrites</b> ({@code OverwriteTable}): any thread writes and reads them without a lock. Peers can see one only after the
 *       holder of the writers' lock has <em>folded</em> it, that is, moved it into the own log.
 *   <li><b>The log</b> ({@code OwnerRecord}): any thread reads it. A replica's log is edited, appended to and compacted by the merging thread, and
 *       the own log by the holder of the writers' lock.
 * </ol>
 *
 * <h2>Memory</h2>
 *
 * A record is one block of memory outside the heap: a log of entries with a hash index ({@code
 * ViewDescriptor}). A publish is planned ({@code ViewChange}) and then either appended to the block ({@code ViewAppender})
 * or, when the block is full, compacted into a new one ({@code ViewBuilder}, {@code CompactionPolicy}). Either way it
 * becomes visible by one store, and nothing is allocated on the heap. {@code OwnerRecord} explains why readers never wait
 * and always see one version. Entries have the same form in a block as in a packet.
 *
 * <p>The usual delta from a peer only replaces values, and overwrites them in place instead ({@code Edit}). Where that is not possible, two
 * kinds of change still need no plan: replaced values ({@code ViewAppender.tryOverwrite}), and a whole record whose keys and lengths are
 * unchanged ({@code ViewRepeater}).
 *
 * <p>The own record's block goes on the heap if direct memory cannot hold a compaction that must not fail ({@code
 * SelfBlocks}).
 *
 * <p>A record of 8 keys of 8 bytes with values of 64 bytes takes 888 bytes without free space. On the heap an owner takes
 * about 220 bytes.
 *
 * <h2>Errors</h2>
 *
 * An {@code OutOfMemoryError} may come out of any line that allocates. A publish therefore takes all its memory before it
 * becomes visible, and until then an error changes nothing. If the listener gets no memory, the replica calls it again
 * before it merges anything else. After a {@code StackOverflowError} in a writer, the next writer compacts the record and
 * frees all blocks but those in use. An edit is visible from its start, so it is reported even if an error interrupts it, and
 * completed before the block is next used.
 *
 * <h2>Blocking</h2>
 *
 * <ul>
 *   <li>Reading is lock-free.
 *   <li>Merging and encoding deltas take no lock, and wait only for new memory from the system.
 *   <li>Replacing a value of up to 64 bytes in the own record by another such value is lock-free ({@code OverwriteTable}), if
 *       neither has a time to live. {@link io.gossip.GossipStore} lists the exceptions.
 *   <li>Its other writers share a lock, and stop overwrites while they write. The merging thread never waits for it: it
 *       <em>tries</em> to fold, to purge, to expire and to begin a generation, and tries again later.
 * </ul>
 */
package io.gossip.store;
