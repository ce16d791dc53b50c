/** The launcher behind {@code gossip bench} and {@code benchmarks.jar}: a comparison with baselines, or a plain JMH run. */
package io.gossip.bench.command;
