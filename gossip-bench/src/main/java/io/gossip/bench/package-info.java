/**
 * The JMH benchmarks. A class covers one subject, and each of its methods is an operation or a baseline. Scores are per entry, row,
 * read or write, which {@code @OperationsPerInvocation} declares. docs/benchmarks.md explains how to run them and how they measure.
 */
package io.gossip.bench;
