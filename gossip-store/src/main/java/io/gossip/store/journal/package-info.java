/**
 * What a node keeps on disk: the counters of its lives, its own live keys, the peers it knew. Synchronous, for one thread at a
 * time; the only package of the store that knows files. Driven by the shell of the core, which has the thread for it. {@code
 * JournalDescriptor} has the layout.
 *
 * <ol>
 *   <li>No generation begins at or below one that was used. Its counter is forced to disk before it begins, in a file of its own; the journal has it
 *       as well, and the higher one counts.
 *   <li>What {@code durable()} completed for is there after a kill, a crash of the machine or a loss of power, if the disk keeps what it said it had
 *       forced. Some file systems of networks and virtual machines cannot force directories; there a loss of power may bring back an earlier file.
 *   <li>Nothing that was not written is there: a record, and a batch in it, counts as a whole or not at all.
 *   <li>Damage that no crash can cause is refused, and the file stays untouched. Any other loss that the files reveal is a warning.
 *   <li>Nobody waits for the disk but the future of {@code durable()}, {@code build}, {@code start}, {@code stop} and {@code close}, the last two 10 s
 *       at most. New entries and their remaining times to live are copied into memory under the writers' lock: writers wait for that copy alone.
 *   <li>A failed write is counted, logged once, and tried again each second and at the next {@code durable()}. A start fails without its counter on
 *       disk; a new generation of a running node waits until the disk is back.
 *   <li>An interrupt breaks nothing: {@code build}, {@code start}, {@code stop} and {@code close} do their work, and the thread stays interrupted.
 *   <li>How much of a time to live is left is noted with the value, again when half of that has passed, and at a clean stop. So a value never expires too early, and
 *       outlives its time by the time in which nothing ran, and by what passed since it was noted.
 * </ol>
 *
 * The node's own process must not open {@code gossip.lock}, not even to copy the directory: on POSIX systems closing it gives up the lock.
 */
package io.gossip.store.journal;
