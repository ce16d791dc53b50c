package io.gossip.architecture;

import java.util.List;

/** The packages of the core in their order. */
public final class CorePackages {
    /** From the top: each uses only those of lines below its own. */
    public static final List<List<String>> ORDER = List.of(
            List.of("shell"),
            List.of("node"),
            List.of("messenger", "monitoring", "store"),
            List.of("antientropy", "join", "view"),
            List.of("probe", "seal"),
            List.of("spread"),
            List.of("send"),
            List.of("flow"),
            List.of("membership"),
            List.of("callback", "wire", "finding"),
            List.of("counters", "net", "probation", "task"),
            List.of("pool"));

    private CorePackages() {}
}
