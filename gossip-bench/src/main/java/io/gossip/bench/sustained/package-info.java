/** Measures the throughput and staleness of running nodes that all write at a fixed rate, beside Hazelcast. */
package io.gossip.bench.sustained;
