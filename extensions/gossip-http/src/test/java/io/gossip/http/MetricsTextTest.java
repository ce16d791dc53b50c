package io.gossip.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeHealth;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** By https://prometheus.io/docs/instrumenting/exposition_formats/. */
class MetricsTextTest {
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\w+) (counter|gauge|summary)");
    private static final Pattern LABEL = Pattern.compile("[a-z]+=\"(?:[^\"\\\\]|\\\\[\\\\\"n])*\"");
    private static final Pattern SAMPLE =
            Pattern.compile("([a-z_]+)\\{(" + LABEL + "(?:," + LABEL + ")*)} (NaN|-?[0-9.]+(?:E-?[0-9]+)?)");

    @Test
    void shouldWriteWhatPrometheusReads() {
        try (Gossiper node =
                Gossiper.builder().nodeId("a\"b\\c").clusterId("shop").build()) {
            final String text = new MetricsText(node, System::nanoTime).text();
            assertTrue(text.endsWith("\n"));
            final Map<String, String> types = new HashMap<>();
            final Set<String> series = new HashSet<>();
            for (final String line : text.lines().toList()) {
                final Matcher type = TYPE.matcher(line);
                final Matcher sample = SAMPLE.matcher(line);
                if (type.matches()) {
                    assertNull(types.put(type.group(1), type.group(2)), "one of each");
                } else if (!line.startsWith("# HELP ")) {
                    assertTrue(sample.matches(), line);
                    final String name = sample.group(1);
                    assertTrue(types.containsKey(name.replaceFirst("(?<=_seconds)_(sum|count)$", "")), line);
                    assertTrue(series.add(name + sample.group(2)), line);
                    assertTrue(sample.group(2).startsWith("cluster=\"shop\",node=\"a\\\"b\\\\c\""), line);
                }
            }
            assertEquals("counter", types.get("gossip_sent_bytes_total"));
            assertEquals("summary", types.get("gossip_stalls_seconds"));
            assertTrue(text.contains("gossip_members{cluster=\"shop\",node=\"a\\\"b\\\\c\",state=\"up\"} 1\n"), text);
        }
    }

    @Test
    void shouldKeepALabelOnItsLine() {
        assertEquals("name=\"a\\nb\\\\n\"", MetricsText.label("name", "a\nb\\n"));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "3, 3", "1234567890123, 1234567890123", "0.25, 0.25", "NaN, NaN", "1e300, 1.0E300"})
    void shouldWriteNumbersAsGoReadsThem(final double value, final String text) {
        assertEquals(text, MetricsText.number(value));
    }

    @Test
    void shouldExportTheProblemsOfModulesInABoundedFamily() {
        try (Gossiper node = Gossiper.builder().nodeId("a").build()) {
            final AtomicLong clock = new AtomicLong();
            final MetricsText metrics = new MetricsText(node, () -> clock.addAndGet(1_000_000_000));
            final long lines = metrics.text().lines().count();
            for (int i = 0; i < 100; i++) {
                node.moduleSupport().reportProblems("test", List.of(new NodeHealth.Problem("p" + i, "fact", "remedy")));
                assertTrue(metrics.text().contains("code=\"" + (i < 64 ? "p" + i : "other") + "\"} 1\n"));
            }
            assertEquals(lines + 65, metrics.text().lines().count());
            final String family =
                    metrics.text().split("# TYPE gossip_problem ", -1)[1].split("#", -1)[0];
            assertTrue(family.contains("code=\"p0\"} 0\n"), family);
        }
    }
}
