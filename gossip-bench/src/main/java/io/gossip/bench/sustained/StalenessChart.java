package io.gossip.bench.sustained;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;

/** Draws the staleness of each store against the write rate as an SVG image, with logarithmic axes. */
final class StalenessChart {
    private static final int LEFT = 70;
    private static final int WIDTH = 440;
    private static final int BOTTOM = 290;
    private static final int DECADE_HEIGHT = 60;
    private static final double LOWEST_MS = 0.1;
    private static final List<String> DECADES = List.of("0.1", "1", "10", "100", "1,000+");

    private final StringBuilder svg = new StringBuilder();
    private final TreeSet<Integer> rates = new TreeSet<>();

    private StalenessChart() {}

    static String draw(final Map<StoreKind, SortedMap<Integer, Totals>> results) {
        final StalenessChart chart = new StalenessChart();
        results.values().forEach(byRate -> chart.rates.addAll(byRate.keySet()));
        chart.drawAxes();
        int legendY = 60;
        for (final var store : results.entrySet()) {
            chart.drawStore(store.getKey(), store.getValue(), legendY);
            legendY += 22;
        }
        return chart.svg + "</svg>\n";
    }

    private void drawAxes() {
        svg.append(
                "<svg xmlns='http://www.w3.org/2000/svg' width='680' height='345' font-family='sans-serif' font-size='14'>\n");
        svg.append("<rect width='100%' height='100%' fill='#fff'/>\n");
        text(
                12,
                24,
                "font-weight='bold'",
                "Staleness in ms: median (solid) and 99th percentile (dashed); lower is better");
        for (int i = 0; i < DECADES.size(); i++) {
            final int y = BOTTOM - i * DECADE_HEIGHT;
            svg.append("<path d='M" + LEFT + " " + y + "h" + WIDTH + "' stroke='#d0d7de'/>\n");
            text(LEFT - 8, y + 5, "text-anchor='end'", DECADES.get(i));
        }
        rates.forEach(rate -> text(x(rate), BOTTOM + 22, "text-anchor='middle'", Totals.whole(rate)));
        text(LEFT + WIDTH / 2, BOTTOM + 44, "text-anchor='middle'", "Writes per second and node");
    }

    private void drawStore(final StoreKind kind, final SortedMap<Integer, Totals> byRate, final int legendY) {
        final String colour = switch (kind) {
            case SOCKETS -> "#1a7f37";
            case UDP -> "#1f6feb";
            case AERON -> "#bc4c00";
            case HAZELCAST -> "#57606a";
        };
        text(LEFT + WIDTH + 20, legendY, "fill='" + colour + "'", kind.title());
        for (final int percentile : List.of(50, 99)) {
            final List<String> points = new ArrayList<>();
            byRate.forEach((rate, totals) -> {
                final int y = y(totals.stalenessMs(percentile));
                points.add(x(rate) + "," + y);
                svg.append("<circle cx='" + x(rate) + "' cy='" + y + "' r='3' fill='" + colour + "'/>\n");
            });
            svg.append("<polyline points='" + String.join(" ", points) + "' fill='none' stroke-width='2' stroke='"
                    + colour + (percentile == 50 ? "'/>\n" : "' stroke-dasharray='5'/>\n"));
        }
    }

    private void text(final int x, final int y, final String attribute, final String text) {
        svg.append("<text x='" + x + "' y='" + y + "' " + attribute + ">" + text + "</text>\n");
    }

    private int x(final int rate) {
        final double lowest = rates.first();
        final double fraction = rates.size() == 1 ? 0.5 : Math.log(rate / lowest) / Math.log(rates.last() / lowest);
        return LEFT + (int) Math.round(WIDTH * fraction);
    }

    private static int y(final double millis) {
        return BOTTOM - (int) Math.round(DECADE_HEIGHT * Math.log10(Math.max(1, millis / LOWEST_MS)));
    }
}
