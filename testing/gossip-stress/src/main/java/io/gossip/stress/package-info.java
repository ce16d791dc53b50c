/**
 * Races of the store, run by jcstress: a class is a race, its actors are threads that meet once, and its outcomes are all
 * that may come of it; any other fails the run. The tests use the store as the node does, through its public interfaces.
 *
 * <p>{@code SanityTest} runs each for a moment, in {@code ./mvnw verify -Dlong}. The full run tries every combination of compilers for each thread, and compilers that
 * reorder at random:
 *
 * <pre>{@code
 * ./mvnw -q -pl testing/gossip-stress -am package -DskipTests
 * (cd testing/gossip-stress/target && java -jar stress.jar -m quick -strideSize 50 -strideCount 4 -spinStyle THREAD_YIELD)
 * }</pre>
 *
 * {@code -m default} and {@code -m tough} take longer, {@code -t Cut} takes one race, {@code -h} lists the rest. Exit code 1 means a
 * forbidden outcome or an error. {@code results/index.html} has a page for each race: <em>Forbidden</em> above 0 is a bug in the store, or
 * in the race's list. If all samples are in one or two outcomes, the threads did not meet. Races of three threads need three cores.
 *
 * <p>On x86 the short run misses two faults, whose gap is some nanoseconds wide: no fence between pin and number, and an old view that is
 * freed before the next one is visible. It may also miss a reader that ignores an edit in progress, which {@code EditProperties} in the
 * store catches without a race.
 */
package io.gossip.stress;
