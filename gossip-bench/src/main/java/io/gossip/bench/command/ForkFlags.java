package io.gossip.bench.command;

import java.util.List;

/** The arguments of the JVMs that JMH forks. They inherit none from the launcher, which is tuned for a quick start. */
final class ForkFlags {
    /** Aeron needs this flag. The benchmarks that use Aeron declare it in {@code @Fork(jvmArgsAppend)}. */
    static final String FOR_AERON = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    /**
     * The library needs no flag and is measured without one. Only the heap is fixed and touched in advance, because resizing it and its first
     * page faults would count against the baselines that allocate. The last flag silences a warning that JMH itself causes.
     */
    static final List<String> FOR_ALL =
            List.of("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch", "--sun-misc-unsafe-memory-access=allow");

    private ForkFlags() {}
}
