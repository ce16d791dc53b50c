/**
 * Scenarios with nodes in processes of their own, over real sockets. Each runs over every {@link
 * io.gossip.it.TransportUnderTest}, apart from those about one of them. Without {@code -Dlong}, most run over UDP alone, and those with
 * the tag "long" are left out.
 *
 * <p>A node in a process of its own is a {@code NodeProcess}, and the test's end of it a {@code RemoteNode}. {@code NetworkNamespaces} makes
 * two hosts; tests that use it need Linux, root and the {@code ip} command, {@code PodsIT} also {@code dnsmasq}, and are skipped without
 * them. {@code SerfIT} unpacks the agents of serf where Debian's packages can be had. {@code ConsumersIT} builds projects of users from what
 * this build has installed into {@code gossip-it/target/repository}.
 */
package io.gossip.it;
