package io.gossip.core.monitoring.log;

import io.gossip.NodeId;
import io.gossip.QuorumStatus;
import io.gossip.spi.PlainText;
import java.util.Collection;

/**
 * Builds a log line from a keyword, {@code name=value} pairs and an optional explanation. Values may come from peers, so they are
 * escaped, and quoted if they contain separators. Not thread-safe.
 */
final class LogLine {
    private static final int MAX_NAMES = 10;

    private final StringBuilder text;
    private String separator = ", ";

    LogLine(final String keyword) {
        text = new StringBuilder(keyword);
    }

    LogLine with(final String name, final Object value) {
        return append(name, quoted(String.valueOf(value)));
    }

    /** Appends a count, unless it is zero. */
    LogLine withCount(final String name, final int value) {
        return value == 0 ? this : with(name, value);
    }

    /** Appends the first few ids, followed by the number omitted. */
    LogLine withNames(final String name, final Collection<NodeId> nodes) {
        final StringBuilder names = new StringBuilder();
        int count = 0;
        for (final NodeId node : nodes) {
            if (count++ < MAX_NAMES) {
                names.append(names.isEmpty() ? "" : ",").append(quoted(node.value()));
            }
        }
        if (count > MAX_NAMES) {
            names.append(",+").append(count - MAX_NAMES);
        }
        return names.isEmpty() ? this : append(name, names.toString());
    }

    /** Appends the number of members that are up, and the total. */
    LogLine withNumbers(final QuorumStatus quorum) {
        return with("up", quorum.up()).with("members", quorum.members());
    }

    /** Appends the member counts, the quorum size and the missing members. */
    LogLine withQuorum(final QuorumStatus quorum) {
        return withNumbers(quorum)
                .with("needed", quorum.needed())
                .withNames("missing", quorum.missing().keySet());
    }

    private LogLine append(final String name, final String value) {
        text.append(separator).append(name).append('=').append(value);
        separator = " ";
        return this;
    }

    /** Appends the explanation, which ends the line. */
    LogLine because(final String sentence) {
        text.append(": ").append(PlainText.of(sentence));
        return this;
    }

    private static String quoted(final String value) {
        final String shown = PlainText.of(value);
        return isPlain(value) ? shown : '\'' + shown.replace("'", "\\u0027") + '\'';
    }

    /** Uses a loop because this runs at start-up, and the first stream in a process takes milliseconds. */
    private static boolean isPlain(final String value) {
        for (int i = 0; i < value.length(); i++) {
            final char c = value.charAt(i);
            if (Character.isWhitespace(c) || c == ',' || c == '=' || c == '\'') {
                return false;
            }
        }
        return !value.isEmpty();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
