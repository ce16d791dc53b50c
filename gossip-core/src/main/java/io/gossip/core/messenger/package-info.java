/**
 * Delivers the application's events, direct messages and queries.
 * Events stand in their publisher's own record and spread with it; what one node sends another, or asks it,
 * goes in packets of its own. {@link io.gossip.core.messenger.Letters} is for any thread, {@link io.gossip.core.messenger.UnicastProtocol} is its other
 * end in one run of the node.
 *
 * <p>Event <i>n</i> is an entry in slot <i>n</i> modulo {@code eventSlots} of the publisher's record, so every replica has the last events of
 * everybody, and they are repaired as all writes are. A replica reads each once for all its listeners, and notes how far it has read each owner. A
 * publisher asks everybody whether they have its events, to free their places. A journal keeps none, since each would cost a write
 * to the disk: a new process begins with number 1. Nodes of the first release pass events on without knowing them.
 *
 * <p>A question is a letter straight to its member. Without a reply it goes again, ever more seldom, and from the second time on by way of another
 * member, too, as does its answer. Its numbers rise, so the answering node tells new ones from repeats by the last 256 and the largest it has
 * forgotten. All members are asked directly: one that passed questions on would lose all those behind it with one packet.
 *
 * <p>What one node sends another without a question is a letter, too, sent once. Its number, and the generation that it is for, keep a repeated one from
 * being heard again; nodes of the first releases send neither.
 */
package io.gossip.core.messenger;
