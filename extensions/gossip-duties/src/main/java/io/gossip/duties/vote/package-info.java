/**
 * The lease protocol, as state machines without clock, thread or network: time is passed as an argument. A {@link
 * io.gossip.duties.vote.Voter} grants leases, and a {@link io.gossip.duties.vote.Holder} requests, renews and releases them. The design follows
 * PaxosLease (Trencséni, Gazsó and Reinhardt, arXiv 1209.4187). Messages may be lost, duplicated, reordered and delayed without bound.
 * {@code docs/leases.md} states the assumptions.
 *
 * <p>Members and voters may have been started with different duty times. Three durations follow from them, each measured by the clock of
 * the process that it binds:
 *
 * <pre>
 * T   a voter's grant lasts                              its own duty time
 * H   a lease is valid, from before it was requested     0.95 of the holder's duty time; a voter with a shorter T refuses
 * S   a voter refuses all requests after its start       the longest T of this run and the previous ones
 * </pre>
 *
 * <h2>Rules</h2>
 *
 * <p>A requester is identified by a random number that is new at each start, so two processes with one node id are different requesters. A
 * grant is <i>live</i> until it expires or is released.
 *
 * <ul>
 *   <li>Acquire: a voter grants the lease for T if no other requester has a live grant, the token is higher than all that it has granted for
 *       the name, no reservation is running, and no waiter is ahead.
 *   <li>Renew: it grants the lease for another T, unless another requester has a live grant, this token has been released or replaced, a
 *       reservation has a higher token, or the name was released by force.
 *   <li>Release: it ends the grant if that belongs to the requester and its token is not higher than the one named.
 * </ul>
 *
 * <p>The holder counts each voter once, and only replies to its latest request. With a majority, the lease is valid until H after that request.
 * The holder always invalidates a lease before it sends the release. One message to each voter renews all of a member's leases: it carries
 * their count and a digest, and the names follow only if the voter's grants do not match.
 *
 * <h2>Why there are never two holders</h2>
 *
 * <p>Suppose that X and Z both hold a valid lease at time t. Their majorities share a voter. Say that it granted X's request first, at time x,
 * and Z's at time z, which is no later than t. X sent its request before x, so t is earlier than x + H. X has not released the lease, because
 * it is still valid. If the voter did not restart in between, its grant to X was live until x + T. That is later than t, so it refused Z. If it
 * restarted in between, it granted nothing before x + S, which is later than t as well. The margin of 5% keeps H below T and S in real time.
 *
 * <p>A voter with a durable directory reads its earlier T from its own record, and grants nothing before that record is stored. Otherwise it uses
 * the longest duty time in the other members' records: every voter publishes its own, and so does every member from its first lease on. The
 * earlier T is lost only if all members that know it restart together without disks, or if there is a single voter and the holder was cut off
 * just after its first lease.
 *
 * <p>The majorities of two lists share a voter if the lists differ by at most one name. A voter therefore refuses requesters with other lists,
 * and {@code VoterLists} keeps it from starting beside voters that have one. That check sees only the voters that it can reach.
 *
 * <h2>Tokens across restarts</h2>
 *
 * <p>A requester draws its token from the {@code TokenClock}. If a voter refuses it as too low, the requester retries at once with a higher
 * one. A voter stores an upper bound one hour ahead of the tokens, and accepts none above the stored bound, so requests normally do not wait
 * for its disk. After a restart it accepts only tokens above its own and the other voters' bounds. Without a stored bound it also requires
 * {@code TokenClock.initialFloor}, which it derives from its wall clock.
 *
 * <p>If the voters have durable directories, tokens therefore always rise. Otherwise they can fall only if both of these happen:
 *
 * <ol>
 *   <li>A voter restarts without a disk, and receives no current record of a voter that knows the latest tokens. For example, two of three
 *       voters restart while the third is unreachable.
 *   <li>Its wall clock has not passed a threshold. The threshold is the latest time that any voter's clock has ever shown at a start without a
 *       stored bound, plus about one second for each restart of a voter since then.
 * </ol>
 *
 * <p>The second condition holds after a clock was set back, or with a skew as large as the time between the restarts. It also holds after a
 * single start with a clock that was ahead, even if that clock has been corrected, because the other voters inherit the high bound. If the
 * clock was a day ahead, the condition holds for a day, and the voters report {@code tokens-ahead-of-clock}.
 *
 * <h2>Reservations and waiters</h2>
 *
 * <p>The holder sends a {@code Reservation} in a second round, after a majority has granted the lease, so a failed attempt leaves none behind.
 * A voter writes it to its own keys of the store, and replies after the write to disk. A restarted voter votes only after it has seen the
 * records of enough voters to form a majority with them. {@code ReservationTable} has the rules for deadlines.
 *
 * <p>A holder sends its reservations to a voter that is starting, and to all voters whenever their leases have lapsed. It thus restores lost
 * reservations before the names can be granted again, provided that it can send them within two thirds of a duty time. A voter refuses to
 * restore one if it may have granted the name to another process in the meantime. Voters without disks cannot know this if they restart a
 * second time while the holder is still away.
 *
 * <p>Deadlines are measured by the voters' monotonic clocks. The wall clock measures only the time for which a voter was down, and a voter
 * that has restarted adopts the later deadlines of the running voters. A clock that jumps ahead during a restart therefore shortens a
 * reservation on that voter only if it can reach no running voter that knows the right deadline. A clock that is set back prolongs a
 * reservation by the voter's downtime at most.
 *
 * <p>{@code WaitQueues} orders the waiters of a lock. On a release, each voter notifies the first waiter, which then requests the lock, and
 * the {@code QueuePoller} covers lost notifications. A contended lock thus changes hands in two round trips, or three if it is reserved, and
 * a waiter notices an expired lease within 250 ms. A waiter loses its place after 1.5 s if it has crashed, or gets no replies from a majority.
 *
 * <p>A request enters the queue only after its first refusal, so requests with short timeouts can keep splitting the vote while a voter is
 * down. With two remaining voters that are 120 ms apart, that can leave a free lock without a holder for more than ten seconds.
 */
package io.gossip.duties.vote;
