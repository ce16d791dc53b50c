/**
 * {@code gossip bench locks}: compares the throughput of this library's locks with that of Apache Curator on ZooKeeper.
 *
 * <p>{@code LocksCommand} starts a {@code LockHost} process for each library, and lets the two take turns. Curator's jars are on the class path
 * of its process only.
 */
package io.gossip.bench.locks;
