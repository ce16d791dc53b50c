/** Tests of the comparison of locks. */
package io.gossip.bench.locks;
