package io.gossip.docs;

import io.gossip.NodeCounter;
import io.gossip.transport.aeron.AeronCounter;
import io.gossip.transport.udp.UdpCounter;
import java.util.Locale;
import java.util.stream.Stream;

/** All that pages take from the code. A page names a part in lower case, with dashes. */
enum PagePart {
    AERON_COUNTERS,
    AERON_OPTIONS,
    BOUNDS,
    COUNTERS,
    FINDINGS,
    MESSAGES,
    METRICS,
    PACKAGES,
    RETENTION,
    RHYTHM,
    SETTINGS,
    TCP_OPTIONS,
    UDP_COUNTERS,
    UDP_OPTIONS;

    static PagePart of(final String name) {
        return Stream.of(values())
                .filter(part -> part.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("nothing makes the part '" + name + "'"));
    }

    /** {@return what belongs on the page, in whole lines} */
    String text() {
        final Object part = switch (this) {
            case AERON_COUNTERS -> CounterTable.make(AeronCounter.class, "");
            case AERON_OPTIONS -> OptionTable.aeron();
            case BOUNDS -> SettingTables.bounds();
            case COUNTERS -> CounterTable.make(NodeCounter.class, "");
            case FINDINGS -> FindingTable.make();
            case MESSAGES -> MessageTables.make();
            case METRICS -> MetricTable.make();
            case PACKAGES -> PackageTable.make();
            case RETENTION -> SettingTables.retention();
            case RHYTHM -> SettingTables.rhythm();
            case SETTINGS -> SettingTables.settings();
            case TCP_OPTIONS -> OptionTable.tcp();
            case UDP_COUNTERS -> CounterTable.make(UdpCounter.class, "transport ");
            case UDP_OPTIONS -> OptionTable.udp();
        };
        return part.toString();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
