package io.gossip.testkit.example;

import io.gossip.ValueCodec;
import java.util.Optional;

/** A last-writer-wins value. The text breaks a tie between equal timestamps. */
record Setting(long timestamp, String text) {
    static final ValueCodec<Setting> CODEC =
            ValueCodec.text(value -> value.timestamp + " " + value.text, Setting::parse);

    private static Setting parse(final String encoded) {
        final String[] parts = encoded.split(" ", 2);
        return new Setting(Long.parseLong(parts[0]), parts[1]);
    }

    /** Returns a value that wins against the current one, even if this node's clock is behind. */
    static Setting after(final Optional<Setting> current, final long nowMs, final String text) {
        return new Setting(
                Math.max(nowMs, current.map(last -> last.timestamp + 1).orElse(0L)), text);
    }

    Setting merge(final Setting other) {
        final int byTime = Long.compare(timestamp, other.timestamp);
        return (byTime == 0 ? text.compareTo(other.text) : byTime) >= 0 ? this : other;
    }
}
