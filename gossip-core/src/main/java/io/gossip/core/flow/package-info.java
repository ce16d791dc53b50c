/**
 * Flow control for both lanes: decides how fast this node sends.
 *
 * <p>{@link io.gossip.core.flow.FlowControl} is the entry point. Every send belongs to a {@link io.gossip.core.flow.TrafficClass}
 * and is charged to a {@link io.gossip.core.flow.TokenBucket}. Acknowledgements feed the {@link
 * io.gossip.core.flow.RoundTripEstimator} and the delay-based {@link io.gossip.core.flow.CongestionController}, which sets the
 * datagram rate within the configured {@link io.gossip.core.flow.SendLimits}. Broadcasts on a congested path are limited by its {@link
 * io.gossip.core.flow.SendWindow}. Bulk transfers are limited by a {@link
 * io.gossip.core.flow.CongestionWindow} with a lower delay target, so they yield to all other traffic.
 */
package io.gossip.core.flow;
