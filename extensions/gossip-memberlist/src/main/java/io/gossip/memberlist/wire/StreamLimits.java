package io.gossip.memberlist.wire;

/**
 * The limits of a message received over TCP.
 *
 * @param maxLength the maximum length in bytes, both before and after decompression
 * @param maxMembers the maximum number of members in a state exchange
 */
public record StreamLimits(int maxLength, int maxMembers) {}
