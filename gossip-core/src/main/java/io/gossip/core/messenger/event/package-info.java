/**
 * Publishes events and delivers them to subscriptions.
 *
 * <p>Event <i>n</i> is an entry in slot <i>n</i> modulo {@code eventSlots} of the publisher's record. Every replica therefore holds the
 * latest events of its owner, and anti-entropy repairs them like any other write. A node reads each event once for all its listeners,
 * and keeps a read position for each owner. A publisher frees slots when all members have confirmed that they hold the events.
 * A node that joins asks each publisher which of its retained events preceded the join, and delivers only the others.
 *
 * <p>The journal does not store events, because each would cost a disk write, so a new process starts at number 1. Nodes of the first
 * release forward events without interpreting them.
 *
 * <p>A member reads events when it merges them, so that it never acknowledges an event which the next packet could replace unread. Its
 * listeners get them at the end of the duty cycle, when the view shows their publisher.
 *
 * <table>
 * <caption>The bounded state of events</caption>
 * <tr><th>State<th>Bound<th>At the bound<th>At a restart
 * <tr><td>Event number<td>63 bits
 *     <td>It cannot wrap in practice.
 *     <td>A new process of the publisher starts at 1 under a new random run id. Listeners get {@code onMissed(0)} unless they
 *         acknowledged its leave. A new generation of the same process continues the numbers.
 * <tr><td>Slots in {@code EventLog}<td>{@code eventSlots}, {@code eventBytes}
 *     <td>{@code publish} throws, and names the members that are awaited. A slot is reused when all have acknowledged its event, or
 *         after 15 ticks. A member that lacks the event then gets {@code onMissed}.
 *     <td>A new process has none in use. After a stop and start, they wait for a new round. A receiver that fails or leaves is no
 *         longer awaited.
 * <tr><td>{@code AcknowledgementRound}<td>One at a time, for 15 ticks
 *     <td>Later events wait for the next round. A late result of an earlier round is ignored.
 *     <td>A query names the publisher's generation and version. A restarted receiver answers once it has the record again.
 * <tr><td>{@code DeferredAcknowledgements}<td>One query for each member
 *     <td>A later query replaces it, and the earlier one is answered when it is retransmitted.
 *     <td>They start empty with each run. Only a query for the visible generation of the publisher is kept.
 * <tr><td>Release times in {@code EventRetention}<td>One for each unreleased event
 *     <td>The slots fill first.
 *     <td>They start again with each run.
 * <tr><td>Clean-up timer<td>{@code keepEvents}
 *     <td>All events are cleared, unless one has been published meanwhile. The last number stays, and reveals a gap.
 *     <td>It starts again with each run.
 * <tr><td>Read positions in {@code EventReader}<td>{@code maxOwners}
 *     <td>The least recently used is evicted. If that owner returns, it counts as new, and its retained events are delivered again.
 *     <td>They survive a stop and start. A new process of the receiver asks for the boundary of its join. The position of an
 *         undeclared member waits for its declaration.
 * <tr><td>{@code EventStage}<td>One duty cycle, and 8 MiB plus one read
 *     <td>Further events stay in their records until the cycle ends. No query is acknowledged meanwhile, although an equal root
 *         hash still frees the slots.
 *     <td>It is flushed when the node stops.
 * <tr><td>Events in a {@code MessageSubscription}<td>8 MiB
 *     <td>Further events are added to one gap for each publisher, and reported by {@code onMissed}.
 *     <td>They survive a stop and start.
 * <tr><td>One-way messages in a {@code MessageSubscription}<td>1,024, and 8 MiB
 *     <td>Further messages are dropped and counted.
 *     <td>They survive a stop and start.
 * <tr><td>Held publishers in {@code EventBoundaryClient}<td>One entry for each member, for 15 ticks
 *     <td>Their events are not acknowledged until they have been read, and an equal root hash frees no slot in a first round. After the
 *         timeout they are reported as missed, for an undeclared publisher at its declaration.
 *     <td>A reply for another generation of the receiver is ignored. One from another process of the publisher causes
 *         {@code onMissed}.
 * <tr><td>History in {@code EventBoundaryServer}<td>1,024 batches, and 1,024 removed members
 *     <td>The oldest entry is dropped. A joiner that needed it gets {@code onMissed}.
 *     <td>It starts empty with each run, with the same effect.
 * <tr><td>{@code ConfirmedLeaves}<td>{@code maxOwners}
 *     <td>The oldest is evicted, which at worst causes a needless {@code onMissed(0)}.
 *     <td>They are cleared when this node stops or is cut off.
 * </table>
 */
package io.gossip.core.messenger.event;
