package io.gossip.core.monitoring.health;

import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.flow.FlowControl;
import io.gossip.core.send.Outbox;
import java.util.concurrent.TimeUnit;

/**
 * Notices that this node has more to send than it may, for so long that it is no burst: then values are late everywhere, and more bytes a
 * second, or fewer writes, are the only remedy. Protocol thread only.
 */
final class BacklogCheck {
    private static final long SPAN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int FULL_PERCENT = 90;
    private static final int ALL = 100;
    private static final int STEP = 4;

    private final Outbox outbox;
    private final NodeCounters counters;
    private final Findings findings;
    private long beganNs;
    private int looks;
    private int fullLooks;
    private long withheld;
    private long lateCount;
    private long lateNs;

    BacklogCheck(final Outbox outbox, final Findings findings, final long nowNs) {
        this.outbox = outbox;
        this.counters = outbox.counters();
        this.findings = findings;
        begin(nowNs);
    }

    private void begin(final long nowNs) {
        beganNs = nowNs;
        looks = 0;
        fullLooks = 0;
        withheld = counters.value(NodeCounter.PACKETS_WITHHELD);
        lateCount = counters.value(NodeCounter.LATE_PUBLISHES);
        lateNs = counters.latePublishNs();
    }

    /** To be called a few times a second. */
    void check(final long nowNs) {
        final long withheldNow = counters.value(NodeCounter.PACKETS_WITHHELD);
        looks++;
        fullLooks += withheldNow > withheld ? 1 : 0;
        withheld = withheldNow;
        if (nowNs - beganNs >= SPAN_NS) {
            if (fullLooks * ALL >= looks * FULL_PERCENT) {
                report(nowNs);
            } else {
                findings.end(FindingCode.FALLING_BEHIND);
            }
            begin(nowNs);
        }
    }

    private void report(final long nowNs) {
        final long count = counters.value(NodeCounter.LATE_PUBLISHES) - lateCount;
        final long lateMs = count == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis((counters.latePublishNs() - lateNs) / count);
        findings.replace(describe(outbox.flow(), lateMs), nowNs);
    }

    private static Finding describe(final FlowControl flow, final long lateMs) {
        final String late = ", and values of others come " + lateMs + " ms late on average";
        return switch (flow.bottleneck()) {
            case BYTE_BUDGET -> ofSetting("byteBudget", flow.rate(), late, "");
            case MAX_BYTE_BUDGET -> ofSetting("maxByteBudget", flow.limits().maxBytesPerSecond(), late, "");
            case OLDER_MEMBERS ->
                ofSetting(
                        "byteBudget",
                        flow.rate(),
                        " while members of an older release are present" + late,
                        "upgrade them, ");
            case CONGESTION ->
                new Finding(
                        FindingCode.FALLING_BEHIND,
                        "network",
                        "more is written than the network or the members' processors carry: answers are late" + late,
                        "write less; a higher maxByteBudget does not help");
        };
    }

    private static Finding ofSetting(final String setting, final long limit, final String rest, final String first) {
        return new Finding(
                FindingCode.FALLING_BEHIND,
                setting,
                "more is written than " + setting + "=" + limit + " lets this node send" + rest,
                first + "write less, or set " + setting + " to " + STEP * limit
                        + " on all nodes, if the network carries it");
    }
}
