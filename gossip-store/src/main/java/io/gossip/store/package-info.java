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
 * <h2>Memory</h2>
 *
 * A record is one block of memory outside the heap: an append-only log of entries with a hash index ({@code
 * ViewDescriptor}). A publish is planned ({@code ViewChange}) and then either appended to the block ({@code ViewAppender})
 * or, when the block is full, compacted into a new one ({@code ViewBuilder}, {@code CompactionPolicy}). Either way it
 * becomes visible by one store, and nothing is allocated on the heap. {@code OwnerRecord} explains why readers never wait
 * and always see one version. Entries have the same form in a block as in a packet.
 *
 * <p>The own record's block goes on the heap if direct memory cannot hold a compaction that must not fail ({@code
 * SelfBlocks}).
 *
 * <p>A record of 8 keys of 8 bytes with values of 64 bytes takes 888 bytes without free space. On the heap an owner takes
 * about 150 bytes.
 *
 * <h2>Errors</h2>
 *
 * An {@code OutOfMemoryError} may come out of any line that allocates. A publish therefore takes all its memory before it
 * becomes visible, and until then an error changes nothing. If the listener gets no memory, the replica calls it again
 * before it merges anything else. After a {@code StackOverflowError} in a writer, the next writer compacts the record and
 * frees all blocks but those in use.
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
