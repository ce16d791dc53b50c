package io.gossip.docs;

import io.gossip.GossipIntervals;
import io.gossip.MessageLimits;
import io.gossip.Retention;
import io.gossip.StoreLimits;
import java.time.Duration;
import java.util.Locale;

/** Values of settings as people write them. */
final class ValueText {
    private static final long KIB = 1 << 10;
    private static final long GIB = 1 << 30;

    private ValueText() {}

    /**
     * @param name of the setting, which tells sizes from other numbers
     * @return the value with its unit, or the name of the preset that it equals
     */
    static String of(final String name, final Object value) {
        if (value instanceof final Duration time) {
            return time(time.toMillis());
        }
        if (value instanceof final Number number) {
            final boolean isSize = name.endsWith("Length") || name.endsWith("Memory");
            return isSize ? size(number.longValue()) : String.format(Locale.ROOT, "%,d", number);
        }
        if (value.equals(GossipIntervals.lan())) {
            return Table.code("lan()");
        }
        final boolean isDefaults = value.equals(StoreLimits.defaults())
                || value.equals(Retention.defaults())
                || value.equals(MessageLimits.defaults());
        return Table.code(isDefaults ? "defaults()" : value.toString());
    }

    private static String time(final long ms) {
        if (ms % 86_400_000 == 0) {
            return ms / 86_400_000 + " d";
        }
        if (ms % 3_600_000 == 0) {
            return ms / 3_600_000 + " h";
        }
        return ms % 60_000 == 0 ? ms / 60_000 + " min" : ms % 1_000 == 0 ? ms / 1_000 + " s" : ms + " ms";
    }

    private static String size(final long bytes) {
        return bytes % GIB == 0 ? bytes / GIB + " GiB" : bytes % KIB == 0 ? bytes / KIB + " KiB" : bytes + " B";
    }
}
