/**
 * The lease protocol, as state machines without clock, thread or network: time is passed as an argument. A {@link
 * io.gossip.duties.vote.Voter} grants leases, and a {@link io.gossip.duties.vote.Holder} requests, renews and releases them. The design follows
 * PaxosLease (Trencséni, Gazsó and Reinhardt, arXiv 1209.4187). The rules and the safety argument are in {@code docs/leases.md}.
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
 * <p>A lease that was granted at time x ends by x + H, which is before x + T, and a voter that restarts in between grants nothing until then.
 * A voter with a durable directory reads its earlier T from its own record, and grants nothing before that record is stored. Otherwise it uses
 * the longest duty time in the other members' records: every voter publishes its own, and so does every member from its first lease on. The
 * earlier T is lost only if all members that know it restart together without disks, or if there is a single voter and the holder was cut off
 * just after its first lease.
 */
package io.gossip.duties.vote;
