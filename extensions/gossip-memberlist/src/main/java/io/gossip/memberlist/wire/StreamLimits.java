package io.gossip.memberlist.wire;

/**
 * How much is taken over one connection.
 *
 * @param maxLength most bytes, as they come and once they are decompressed
 * @param maxMembers most members of one state exchange
 */
public record StreamLimits(int maxLength, int maxMembers) {}
