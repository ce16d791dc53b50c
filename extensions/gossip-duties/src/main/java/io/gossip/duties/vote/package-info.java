/**
 * How a majority of voters confirms who has a duty: {@link io.gossip.duties.vote.Voter}, who gives its word, and {@link
 * io.gossip.duties.vote.Claim}, by which a member counts the words it has got. No clock, thread or network: time comes in as an argument. The
 * model is PaxosLease (Trencséni, Gazsó, Reinhardt, arXiv 1209.4187), with members' records in place of its ballots. Called by the shell
 * of the module and, in tests, by a search of all states of a small model.
 *
 * <p>Members and voters may have been started with different duty times. Three lengths follow from those, each by the clock of whom it binds:
 *
 * <pre>
 * T   a voter's word lasts                              its own duty time
 * H   a member has the part, from before it asked       0.95 of its own; a voter whose T is shorter says no
 * S   a voter that has started gives no word            the longest T of its lives, this one included
 * </pre>
 *
 * <p>So no word outlives a restart: who got one at x has the part until x + H at the latest, which is before x + T of that life, and the voter
 * says yes to nobody else before that. A voter knows its earlier T by its own record, where there is a durable directory: it confirms nothing
 * before that is written. Else it goes by the longest time in the records of all others. Each voter that said yes to the same question says a
 * time there that is no shorter, and so does each member from its first part on. A voter can only miss it where all who know it restart at once
 * without a disk, or where it is the only voter, and the member got its first part a moment before it was cut off.
 */
package io.gossip.duties.vote;
