package io.gossip.transport.aeron.driver;

/**
 * The node that listens on a channel of an embedded driver.
 *
 * @param waiter woken for data on the channel if the driver is invoked
 * @param overtaken receives the packets that Aeron would discard as late
 */
public record ChannelOwner(Waiter waiter, OvertakenFrames overtaken) {}
