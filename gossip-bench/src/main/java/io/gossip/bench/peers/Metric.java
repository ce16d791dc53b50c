package io.gossip.bench.peers;

/** The quantities that the experiments sample. */
enum Metric {
    BROADCAST_COLD("Broadcast to all nodes, cold", "ms"),
    BROADCAST_WARM("Broadcast to all nodes, warm", "ms"),
    BROADCAST_COMPILATION("JIT compilation during the warm broadcasts", "% of the time"),
    REQUEST_COLD("Request and response, cold", "ms"),
    REQUEST_WARM("Request and response, warm", "ms"),
    IDLE_TRAFFIC("Traffic of an idle node", "bytes/s"),
    KILL_DETECTION("Detection of a killed process", "s"),
    FREEZE_DETECTION("Detection of a frozen process", "s"),
    TOLERATED_PAUSE("Longest tolerated pause", "s"),
    VERDICTS_ON_HEALTHY("False verdicts on healthy members", "reports"),
    VERDICTS_ON_STARVED("False verdicts on starved members", "reports");

    private final String title;

    Metric(final String name, final String unit) {
        title = name + " (" + unit + ")";
    }

    String title() {
        return title;
    }
}
