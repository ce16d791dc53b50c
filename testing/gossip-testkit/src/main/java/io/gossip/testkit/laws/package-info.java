/**
 * What must hold, as interfaces of jqwik properties: a test class implements one, names its subject and inherits the
 * properties. For stores and replicas, for codecs of values, for quorum providers.
 *
 * <h2>Properties of merging</h2>
 *
 * Laws and tests name the properties that they hold. P marks what must hold, N what must not happen. (g, m) is a generation and a
 * version of one owner, View(g, m) what the owner had published then.
 *
 * <ul>
 *   <li>P1, P2, P3, P4: the join of two states is the larger (g, m). It is commutative, associative and idempotent.
 *   <li>P5: after every message the visible state is View(g, m) of an m that the owner published.
 *   <li>P6: (g, m) never falls while the owner is held.
 *   <li>P7, P8: duplicates change nothing, and chunks may come in any order.
 *   <li>P9, P10, P11: lost chunks only delay. Chunks may end anywhere, and come from several peers.
 *   <li>P12: a peer that lags behind never mixes into a reset.
 *   <li>P13: when faults stop, all replicas reach the owner's state.
 *   <li>P14: equal (g, m) have equal state hashes, unequal views have unequal ones.
 *   <li>P15: live keys do not vanish while a replica catches up.
 *   <li>P16: a listener hears exactly the steps between published views.
 *   <li>P17, P18: a purge removes tombstones and changes no read. A replica that missed it ends equal through a reset.
 *   <li>P19: an owner that restarted with a smaller clock outbids its old generation.
 *   <li>P20: a generation without keys clears the old keys.
 *   <li>P21: generations with the same counter are ordered by nonce.
 *   <li>P22: encode and decode are inverse, within the length that was given.
 *   <li>P23, P24, P25: sketches of parts add up to that of all. They say exactly what differs, or that they cannot. One that is kept up to
 *       date equals one made anew.
 *   <li>P26: entries of unknown kinds are passed on unchanged, and are no values.
 *   <li>P27: one seed gives one result.
 *   <li>P28, P29: no node sends more than its byte budget, and every stale owner gets a share within some ticks.
 *   <li>P30: owners, keys and memory are bounded, whatever arrives.
 *   <li>N1, N2, N4: passed versions, gaps and older generations change nothing.
 *   <li>N3: malformed chunks are refused without side effect or exception.
 *   <li>N5: data about the node itself is never merged.
 *   <li>N6: a value that is too long is refused when it is written.
 *   <li>N7: a forged huge version or counter freezes nobody.
 *   <li>N8: no chunk makes the store throw.
 *   <li>N9: a removed node is not brought back by a third one.
 *   <li>N10: a node that was isolated for long brings back neither members that left, nor deleted keys.
 *   <li>N11: wall clocks change no merge, whatever they show.
 *   <li>N12: replicas never purge on their own.
 *   <li>N13: a message of another cluster is never merged.
 *   <li>N14: duplicates cause no listener call.
 *   <li>N15: a test notices each safety rule that is switched off.
 * </ul>
 */
package io.gossip.testkit.laws;
