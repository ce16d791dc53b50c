package io.gossip.cli.report;

import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Columns as wide as what is in them, two blanks apart, under a heading; no blanks at the end of a line. Where a line may only be so wide,
 * the widest columns give way: their cells are cut, and that of the last column goes on in the next line. One thread.
 */
public final class Table {
    private static final String GAP = "  ";
    private static final String CUT = "…";

    /** A column does not get narrower, whatever the width of the line. */
    private static final int LEAST = 4;

    private final List<String[]> rows = new ArrayList<>();
    private final int[] widths;

    /** @param heading one text for each column */
    public Table(final String... heading) {
        widths = new int[heading.length];
        row((Object[]) heading);
    }

    /**
     * Appends a row.
     *
     * @param cells one for each column; printed as {@link PlainText#of} has it
     * @return this
     */
    public Table row(final Object... cells) {
        if (cells.length != widths.length) {
            throw new IllegalArgumentException("cells=" + cells.length + " columns=" + widths.length);
        }
        final String[] row =
                Arrays.stream(cells).map(String::valueOf).map(PlainText::of).toArray(String[]::new);
        for (int i = 0; i < row.length; i++) {
            widths[i] = Math.max(widths[i], width(row[i]));
        }
        rows.add(row);
        return this;
    }

    private static int width(final String text) {
        return text.codePointCount(0, text.length());
    }

    /** @return how many cells a row has */
    public int columns() {
        return widths.length;
    }

    /** {@return how wide its longest line may get} */
    public int width() {
        return IntStream.of(widths).sum() + GAP.length() * (widths.length - 1);
    }

    /** @return the heading and the rows */
    public List<String> lines() {
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    /**
     * @param columns how wide a line may be, {@link Integer#MAX_VALUE} for any width
     * @return the lines, each ended by a line feed
     */
    public String fitting(final int columns) {
        final int[] fitting = widths.clone();
        int last = 0;
        for (int excess = width() - columns; excess > 0; excess--) {
            int widest = last;
            for (int i = 0; i < fitting.length; i++) {
                widest = fitting[i] > fitting[widest] ? i : widest;
            }
            if (fitting[widest] <= LEAST) {
                break;
            }
            fitting[widest]--;
            last = widest;
        }
        final StringBuilder text = new StringBuilder();
        for (final String[] row : rows) {
            String[] left = row;
            while (left != null) {
                text.append(line(left, fitting)).append('\n');
                left = restOrNull(left[left.length - 1], fitting[fitting.length - 1]);
            }
        }
        return text.toString();
    }

    /** @return a row with what of the last cell is left over, else null */
    private String[] restOrNull(final String cell, final int width) {
        if (width(cell) <= width) {
            return null;
        }
        final String[] rest = new String[widths.length];
        Arrays.fill(rest, "");
        rest[rest.length - 1] = cell.substring(endOfLine(cell, width)).stripLeading();
        return rest;
    }

    /** @return where it is broken: at a blank if one is near */
    private static int endOfLine(final String cell, final int width) {
        final int end = cell.offsetByCodePoints(0, width);
        final int blank = cell.lastIndexOf(' ', end);
        return blank > end / 2 ? blank : end;
    }

    private static String line(final String[] row, final int[] widths) {
        final StringBuilder line = new StringBuilder();
        for (int i = 0; i < row.length; i++) {
            final String cell = i == row.length - 1 && width(row[i]) > widths[i]
                    ? row[i].substring(0, endOfLine(row[i], widths[i]))
                    : cut(row[i], widths[i]);
            line.append(cell)
                    .append(" ".repeat(Math.max(0, widths[i] - width(cell))))
                    .append(GAP);
        }
        return line.toString().stripTrailing();
    }

    /**
     * @param text a sentence
     * @param columns how wide a line may be
     * @return it in as many lines as it takes, each ended by a line feed
     */
    public static String wrapped(final String text, final int columns) {
        final StringBuilder lines = new StringBuilder();
        String left = text;
        while (width(left) > columns) {
            final int end = endOfLine(left, columns);
            lines.append(left, 0, end).append('\n');
            left = left.substring(end).stripLeading();
        }
        return lines.append(left).append('\n').toString();
    }

    /**
     * @param text a text
     * @param columns how many characters it may have
     * @return the same, or its beginning and a sign that there is more
     */
    public static String cut(final String text, final int columns) {
        return width(text) <= columns ? text : text.substring(0, text.offsetByCodePoints(0, columns - 1)) + CUT;
    }

    /** The lines, each ended by a line feed. */
    @Override
    public String toString() {
        return fitting(Integer.MAX_VALUE);
    }
}
