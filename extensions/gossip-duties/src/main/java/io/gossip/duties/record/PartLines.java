package io.gossip.duties.record;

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
 * Parts of duties with something said of each, as text: a line for all of which the same is said, {@code WHAT 0-5,7 NAME}. Names come last,
 * since they may hold spaces; between those of several duties there are tabs. So a member that has 64 parts by one vote, or 1,000 duties, says
 * it in one line.
 */
public final class PartLines {
    /** No name has a control character. */
    static final String SEPARATOR = "\t";

    private static final int WORDS = 3;

    private PartLines() {}

    /**
     * @param said of each part; a word of its own, without space or line feed, in which no part differs from another by chance
     * @return lines in the order of duties and numbers, each with a line feed at its end; empty when there is no part
     */
    public static String write(final Map<DutyPart, String> said) {
        final Map<String, Map<String, List<Integer>>> numbers = new TreeMap<>();
        new TreeMap<>(Arguments.notNull(said, "said"))
                .forEach((part, what) -> numbers.computeIfAbsent(part.duty(), any -> new TreeMap<>())
                        .computeIfAbsent(what, any -> new ArrayList<>())
                        .add(part.number()));
        final Map<String, StringJoiner> names = new LinkedHashMap<>();
        numbers.forEach((duty, byWhat) -> byWhat.forEach(
                (what, parts) -> names.computeIfAbsent(what + ' ' + ranges(parts), any -> new StringJoiner(SEPARATOR))
                        .add(duty)));
        final StringBuilder text = new StringBuilder();
        names.forEach(
                (what, duties) -> text.append(what).append(' ').append(duties).append('\n'));
        return text.toString();
    }

    /**
     * @param numbers in their order
     * @return the same, {@code 0-5,7}
     */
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
     * @param line one, without its line feed
     * @param said to which each of its parts is added
     * @return what is said of them
     * @throws InvalidValueException when it is no such line, or there are more than {@value DutyPart#MAX_PARTS} parts in all
     */
    public static String read(final String line, final Map<DutyPart, String> said) {
        Arguments.notNull(said, "said");
        final String[] words = Arguments.notNull(line, "line").split(" ", WORDS);
        if (words.length < WORDS) {
            throw malformed(line);
        }
        final List<Integer> numbers = numbers(words[1], line);
        for (final String duty : names(words[2])) {
            for (final int number : numbers) {
                if (said.size() >= DutyPart.MAX_PARTS) {
                    throw malformed(line);
                }
                said.put(new DutyPart(duty, number), words[0]);
            }
        }
        return words[0];
    }

    /** @return the duties that the end of a line names */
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
        return new InvalidValueException(
                "no parts of a duty, line='" + PlainText.of(line.substring(0, Math.min(64, line.length()))) + "'");
    }
}
