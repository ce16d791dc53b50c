package io.gossip.spi.duty;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Encodes shards and their labels as text. Shards with the same label share a line, {@code LABEL 0-5,7 NAME}. Names come last because they
 * may contain spaces, and tabs separate the names of several duties. Thus 64 shards or 1,000 duties that one vote granted take one line.
 */
public final class PartLines {
    /** No name has a control character. */
    static final String SEPARATOR = "\t";

    private static final int FIELDS = 3;

    private PartLines() {}

    /**
     * Encodes shards as lines.
     *
     * @param labels the label of each shard, without spaces or line feeds
     * @return the lines, ordered by duty and each terminated by a line feed; empty if there is no shard
     */
    public static String write(final Map<DutyPart, String> labels) {
        final Map<String, Map<String, List<Integer>>> numbers = new TreeMap<>();
        new TreeMap<>(Arguments.notNull(labels, "labels"))
                .forEach((part, label) -> numbers.computeIfAbsent(part.duty(), any -> new TreeMap<>())
                        .computeIfAbsent(label, any -> new ArrayList<>())
                        .add(part.number()));
        final Map<String, StringJoiner> names = new LinkedHashMap<>();
        numbers.forEach((duty, byLabel) -> byLabel.forEach(
                (label, parts) -> names.computeIfAbsent(label + ' ' + ranges(parts), any -> new StringJoiner(SEPARATOR))
                        .add(duty)));
        final StringBuilder text = new StringBuilder();
        names.forEach(
                (label, duties) -> text.append(label).append(' ').append(duties).append('\n'));
        return text.toString();
    }

    /** Formats ascending numbers as ranges, such as {@code 0-5,7}. */
    static String ranges(final List<Integer> numbers) {
        final StringBuilder text = new StringBuilder();
        int[] run = null;
        for (final int number : numbers) {
            if (run != null && run[1] == number - 1) {
                run[1] = number;
            } else {
                if (run != null) {
                    append(text, run);
                }
                run = new int[] {number, number};
            }
        }
        if (run != null) {
            append(text, run);
        }
        return text.toString();
    }

    private static void append(final StringBuilder parts, final int[] run) {
        parts.append(parts.isEmpty() ? "" : ",").append(run[0]);
        if (run[1] > run[0]) {
            parts.append('-').append(run[1]);
        }
    }

    /**
     * Decodes one line.
     *
     * @param line the line without its line feed
     * @param labels receives the line's shards with their label
     * @return the label
     * @throws InvalidValueException if the line is malformed, or the map would exceed {@value DutyPart#MAX_PARTS} shards
     */
    public static String read(final String line, final Map<DutyPart, String> labels) {
        Arguments.notNull(labels, "labels");
        final String[] fields = Arguments.notNull(line, "line").split(" ", FIELDS);
        if (fields.length < FIELDS) {
            throw malformed(line);
        }
        final List<Integer> numbers = numbers(fields[1], line);
        for (final String duty : names(fields[2])) {
            for (final int number : numbers) {
                if (labels.size() >= DutyPart.MAX_PARTS) {
                    throw malformed(line);
                }
                labels.put(new DutyPart(duty, number), fields[0]);
            }
        }
        return fields[0];
    }

    /** Splits the last field of a line into the names of duties. */
    static String[] names(final String text) {
        return text.split(SEPARATOR, -1);
    }

    private static List<Integer> numbers(final String text, final String line) {
        final List<Integer> numbers = new ArrayList<>();
        for (final String run : text.split(",", -1)) {
            final int dash = run.indexOf('-');
            try {
                final int first = Integer.parseInt(dash < 0 ? run : run.substring(0, dash));
                final int last = dash < 0 ? first : Integer.parseInt(run.substring(dash + 1));
                if (first < 0 || last >= DutyPart.MAX_PARTS || numbers.size() > DutyPart.MAX_PARTS) {
                    throw malformed(line);
                }
                for (int number = first; number <= last; number++) {
                    numbers.add(number);
                }
            } catch (final NumberFormatException e) {
                throw malformed(line);
            }
        }
        return numbers;
    }

    private static InvalidValueException malformed(final String line) {
        return new InvalidValueException("malformed list of shards, line='"
                + PlainText.of(line.substring(0, Math.min(64, line.length()))) + "'");
    }
}
