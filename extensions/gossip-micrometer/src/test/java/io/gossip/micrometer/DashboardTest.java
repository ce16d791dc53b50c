package io.gossip.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.Gossiper;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the dashboard and the alerts ask for is what Prometheus gets of a node. */
class DashboardTest {
    private static final Path DOCS = Path.of("../..", "docs");
    private static final Pattern SELECTOR = Pattern.compile("(gossip_[a-z_]+)(?:\\{([^}]*)})?");
    private static final Pattern EXPRESSION = Pattern.compile("^( +)expr: (.+(?:\\R\\1 .+)*)", Pattern.MULTILINE);

    /** A label that must have one value; what the dashboard fills in itself is none. */
    private static final Pattern EXACT = Pattern.compile("[a-z]+=\"[^\"]+\"");

    private static Set<String> scraped() {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (Gossiper node = Gossiper.builder().nodeId("a").build()) {
            new GossipMetrics(node).bindTo(registry);
            return Scrape.of(registry).values().keySet();
        }
    }

    private static void assertScraped(final List<String> expressions, final int selectors) {
        final Set<String> series = scraped();
        final List<MatchResult> asked = expressions.stream()
                .flatMap(expression -> SELECTOR.matcher(expression).results())
                .toList();
        assertEquals(selectors, asked.size());
        for (final MatchResult selector : asked) {
            final List<String> labels = selector.group(2) == null
                    ? List.of()
                    : EXACT.matcher(selector.group(2))
                            .results()
                            .map(MatchResult::group)
                            .toList();
            assertTrue(
                    series.stream()
                            .filter(one -> one.startsWith(selector.group(1) + "{"))
                            .anyMatch(one -> labels.stream().allMatch(one::contains)),
                    () -> "no such series: " + selector.group() + " of " + series);
        }
    }

    @Test
    void shouldFindWhateverTheDashboardShows() throws IOException {
        final JsonNode dashboard =
                new ObjectMapper().readTree(DOCS.resolve("grafana.json").toFile());
        final List<String> expressions = dashboard.findValuesAsText("expr");
        assertEquals(dashboard.get("panels").size(), expressions.size());
        assertScraped(expressions, expressions.size());
        assertScraped(dashboard.get("templating").findValuesAsText("query"), 1);
    }

    @Test
    void shouldFindWhateverTheAlertsAskFor() throws IOException {
        final List<String> expressions = EXPRESSION
                .matcher(Files.readString(DOCS.resolve("alerts.yaml")))
                .results()
                .map(found -> found.group(2))
                .toList();
        assertEquals(5, expressions.size());
        assertScraped(expressions, 11);
    }
}
