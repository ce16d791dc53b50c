/**
 * Delivers the application's events, direct messages and queries. {@link io.gossip.core.messenger.NodeMessenger} is the facade of two
 * subpackages: {@code event} publishes to all members through the store, and {@code unicast} sends packets to individual members.
 * {@code event} does not depend on {@code unicast}.
 */
package io.gossip.core.messenger;
