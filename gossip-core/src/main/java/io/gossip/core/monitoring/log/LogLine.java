package io.gossip.core.monitoring.log;

import io.gossip.NodeId;
import io.gossip.QuorumStatus;
import io.gossip.spi.PlainText;
import java.util.Collection;

/**
 * One line of the log: words that never change, then {@code name=value}, then perhaps a sentence. What other nodes can choose is
 * escaped, and in quotes where it could pass for more than a value. One thread.
 */
final class LogLine {
    private static final int MAX_NAMES = 10;

    private final StringBuilder text;
    private String separator = ", ";

    LogLine(final String words) {
        text = new StringBuilder(words);
    }

    LogLine with(final String name, final Object value) {
        return append(name, quoted(String.valueOf(value)));
    }

    /** Nothing when there is none. */
    LogLine withCount(final String name, final int value) {
        return value == 0 ? this : with(name, value);
    }

    /** The first names, and how many more there are. */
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

    /** How many are up, and of how many. */
    LogLine withNumbers(final QuorumStatus quorum) {
        return with("up", quorum.up()).with("members", quorum.members());
    }

    /** The same, how many it takes, and who is not there. */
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

    /** The end of the line. */
    LogLine because(final String sentence) {
        text.append(": ").append(PlainText.of(sentence));
        return this;
    }

    private static String quoted(final String value) {
        final String shown = PlainText.of(value);
        return isPlain(value) ? shown : '\'' + shown.replace("'", "\\u0027") + '\'';
    }

    /** A loop, as every node writes a line while it starts: the first stream of a process takes milliseconds. */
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
