/** Measures the replication of a large write over emulated long links, beside plain TCP. */
package io.gossip.bench.links;
