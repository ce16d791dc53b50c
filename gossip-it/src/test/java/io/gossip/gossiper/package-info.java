/**
 * Tests of {@link io.gossip.Gossiper} with nodes in the test's own JVM, over UDP on the loopback interface. They need no shell and no signals,
 * so they also run on Windows.
 */
package io.gossip.gossiper;
