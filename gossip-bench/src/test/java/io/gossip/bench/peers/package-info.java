/** Tests of {@code gossip bench peers}. */
package io.gossip.bench.peers;
