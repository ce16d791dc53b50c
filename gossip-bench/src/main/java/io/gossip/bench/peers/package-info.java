/**
 * {@code gossip bench peers}: compares this library with memberlist, scalecube-cluster and JGroups in the same experiments.
 *
 * <p>The launcher runs a {@code ClusterRun} and a {@code PauseRun} for each library.
 * The nodes live in child processes: {@code NodeHost} for the Java libraries,
 * and the Go program in this package's resources for memberlist. The other libraries' jars are on the class path of those processes only.
 */
package io.gossip.bench.peers;
