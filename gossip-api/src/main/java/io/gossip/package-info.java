/**
 * The API of the library. Start with {@link io.gossip.Gossiper}, which is a node of a cluster. It reads and writes replicated
 * values as a {@link io.gossip.GossipStore}, and sends events and requests through its {@link io.gossip.Messenger}.
 *
 * <p>Ids, addresses, keys, limits and membership events are immutable, whereas the builders are mutable. The package depends
 * only on the JDK and on interfaces of Agrona. Implementations are found through {@link io.gossip.spi}.
 *
 * <p>A value that can never be right is an {@link io.gossip.InvalidValueException} at once, which shows it: never a
 * {@code NullPointerException} from deep inside. Exceptions to this are {@code compareTo}, which fails on null as
 * {@link java.lang.Comparable} says, and {@code valueOf} of enums.
 *
 * <p>Equality is by content. Hash codes of ids, keys, addresses, generations and incarnations are the same in every JVM;
 * those of records with an enum or an {@code Optional} of one inside (a status, for instance) are not, so nothing that
 * has to be repeatable may depend on the order of a hash table of them.
 */
package io.gossip;
