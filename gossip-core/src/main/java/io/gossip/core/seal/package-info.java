/**
 * Encrypts and authenticates packets, and drops those of unknown nodes and networks.
 *
 * <p>{@code SealedTransport} is a layer around any transport. It seals each packet with AES-256-SIV (RFC 5297) under a key that all nodes
 * share, and lengthens it by 40 bytes; {@code Envelope} draws the layout. This cipher needs no number that is used only once. So neither a
 * restart, nor a copied virtual machine, nor a wrong clock gives anything away.
 *
 * <h2>Recorded packets</h2>
 *
 * A recorded packet is sealed, too. So a sender is believed after it has answered a fresh question. T is an hour, or a tenth of {@code
 * forgetAfter} if that is less.
 *
 * <ul>
 *   <li><b>F1</b> Each opened transport sends under a random number, its <i>run</i>, and counts its packets. It drops packets of its own
 *       run that come back. One that went to an unknown place within the last 10 s is taken once: this node may be there under another
 *       name.
 *   <li><b>F2</b> Packets of a run that has proven nothing are held, 8 of each run and 256 runs at most. A question goes back, which is a
 *       random number.
 *   <li><b>F3</b> Everybody answers questions. The answer proves the run, and what was held of it is handed on.
 *   <li><b>F4</b> Of a proven run, numbers are dropped that were seen, or are 128 or more below the highest. So are those 128 or more below
 *       the number of its last answer; on the reliable lane, of the answer before, since a message may be long under way.
 *   <li><b>F5</b> After T a run is asked again. After 2 T without an answer it is not believed any more, and after a leap of the wall clock
 *       nobody is: a hypervisor may have stopped the machine.
 *   <li><b>F6</b> A packet names the run that it is for, as soon as its sender knows that; others drop it. A sender that names a run from
 *       before a restart is asked, and learns the new one.
 *   <li><b>F7</b> A peer is where its last answer came from, and where it says it is. Other packets move nothing: somebody may have copied
 *       them.
 *   <li><b>F8</b> Nothing else happens before a proof. Questions to unknown addresses are at most 1.4 times as long as what they answer,
 *       and {@code HandshakeRateLimiter} bounds them.
 * </ul>
 *
 * <h2>Keys</h2>
 *
 * <ul>
 *   <li><b>K1</b> File or program alone say which keys there are. Nothing is saved, and nothing comes from the cluster.
 *   <li><b>K2</b> A packet is sealed under the newest key that both ends have. They tell each other.
 *   <li><b>K3</b> To a node of which nothing is known it goes under the oldest key, with a question under each newer one beside it.
 *   <li><b>K4</b> A key that is listed no more can be used for another 10 minutes.
 *   <li><b>K5</b> A revoked key ends at once. With any key that ends goes all that came under it: held packets, proofs and numbers.
 *   <li><b>K6</b> {@code plain} is the oldest key of all: packets that are not sealed are sent and taken.
 *   <li><b>K7</b> Without it, and after its 10 minutes, these are dropped unread.
 * </ul>
 *
 * <h2>What follows from them</h2>
 *
 * What a node hands on was sent to it, by a process that has answered a question of the last 2 T, and is handed on once. A datagram is as
 * old at most, a message of the reliable lane twice as old, give or take 128 packets of its sender. That holds if nobody else has had a
 * listed key, {@code plain} has ended, and the sender is no older than this rule: the first release with keys names no receiver. {@code
 * RecordedPacketsTest} tries it.
 *
 * <p>Somebody who sees the packets can still hold them back for as long. If its copy of a ping is faster than the ping, the ack goes to the
 * copy's address. Other members ask then, so nobody is lost by it.
 */
package io.gossip.core.seal;
