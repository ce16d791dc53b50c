/** Services of a cluster as targets of gRPC channels: {@link io.gossip.grpc.GossipTargets} is the way in. */
@NullMarked
package io.gossip.grpc;

import org.jspecify.annotations.NullMarked;
