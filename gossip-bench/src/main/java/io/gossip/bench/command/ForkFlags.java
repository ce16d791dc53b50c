package io.gossip.bench.command;

import java.util.List;
import java.util.stream.Stream;

/** The arguments of the JVMs that JMH forks. They inherit none from the launcher, which is tuned for a quick start. */
final class ForkFlags {
    /** Aeron needs this flag. The benchmarks that use Aeron declare it in {@code @Fork(jvmArgsAppend)}. */
    static final String FOR_AERON = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    /**
     * The library needs no flag and is measured without one. Only the heap is fixed and touched in advance, because resizing it and its first
     * page faults would count against the baselines that allocate.
     */
    static final List<String> FOR_ANY_JDK = List.of("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch");

    /** Adds the flag that silences the warning of JMH's use of {@code sun.misc.Unsafe}. */
    static final List<String> FOR_THIS_JDK = Stream.concat(
                    FOR_ANY_JDK.stream(), Stream.of("--sun-misc-unsafe-memory-access=allow"))
            .toList();

    private ForkFlags() {}
}
