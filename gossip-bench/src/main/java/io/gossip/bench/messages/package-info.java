/**
 * Compares events and requests with those of JGroups.
 *
 * <p>{@code MessagesCommand} starts a {@code MessageHost} process for each library, and lets them take turns.
 */
package io.gossip.bench.messages;
