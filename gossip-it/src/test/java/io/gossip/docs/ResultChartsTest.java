package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the charts of results.md show its tables, and draws them with {@code -Ddocs.write}. An image in {@code charts/} shows the
 * preceding table row whose first cell equals the image's text, with a bar for the first number of each other cell.
 */
class ResultChartsTest {
    private static final Pattern IMAGE = Pattern.compile("!\\[(.+)]\\((charts/.+\\.svg)\\)");
    private static final int ROW_HEIGHT = 26;
    private static final int LONGEST_BAR = 380;

    private record Row(List<String> headings, List<String> cells) {}

    @Test
    void shouldDrawEachChartFromItsTable() throws IOException {
        final Path docs = Sources.ROOT.resolve("docs");
        final Map<String, Row> rows = new HashMap<>();
        List<String> headings = List.of();
        int charts = 0;
        for (final String line : Files.readAllLines(docs.resolve("results.md"))) {
            final Matcher image = IMAGE.matcher(line);
            if (line.startsWith("|")) {
                final List<String> cells = Stream.of(line.substring(1).split("\\|", 0))
                        .map(cell -> cell.replace("`", "").strip())
                        .toList();
                headings = headings.isEmpty() ? cells : headings;
                rows.put(cells.get(0), new Row(headings, cells));
            } else if (image.matches()) {
                assertNotNull(rows.get(image.group(1)), () -> "no table row for " + line);
                check(docs.resolve(image.group(2)), draw(rows.get(image.group(1))));
                charts++;
            } else {
                headings = List.of();
            }
        }
        assertTrue(charts > 0);
    }

    private static void check(final Path file, final String chart) throws IOException {
        if (System.getProperty("docs.write") != null) {
            Files.writeString(file, chart);
        }
        assertEquals(
                chart, Files.readString(file), "the chart differs from its table; run this test with -Ddocs.write");
    }

    private static String draw(final Row row) {
        final List<String> figures =
                row.cells().stream().skip(1).map(cell -> cell.split(" ", 2)[0]).toList();
        final double largest =
                figures.stream().mapToDouble(ResultChartsTest::number).max().orElseThrow();
        final StringBuilder bars = new StringBuilder();
        for (int i = 0; i < figures.size(); i++) {
            final long length = Math.max(1, Math.round(LONGEST_BAR * number(figures.get(i)) / largest));
            final String name = escape(row.headings().get(i + 1));
            final String colour = name.startsWith("gossip") ? "#1f6feb" : "#8c959f";
            bars.append(String.format(
                    Locale.ROOT, """
            <g transform="translate(210 %d)"><text x="-8" y="14" text-anchor="end">%s</text>\
            <rect width="%d" height="18" fill="%s"/><text x="%d" y="14">%s</text></g>
            """, 36 + i * ROW_HEIGHT, name, length, colour, length + 6, figures.get(i)));
        }
        return String.format(
                Locale.ROOT,
                """
            <svg xmlns="http://www.w3.org/2000/svg" width="680" height="%d" font-family="sans-serif" font-size="14">
            <rect width="100%%" height="100%%" fill="#fff"/>
            <text x="12" y="22" font-weight="bold">%s; shorter is better</text>
            %s</svg>
            """,
                42 + figures.size() * ROW_HEIGHT,
                escape(row.cells().get(0)),
                bars);
    }

    private static double number(final String figure) {
        return Double.parseDouble(figure.replace(",", ""));
    }

    private static String escape(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
