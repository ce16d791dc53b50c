package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossip.it.process.DebianProgram;
import io.gossip.it.process.FinishedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.yaml.snakeyaml.Yaml;

/** Evaluates the supplied alerts with {@code promtool test rules}, on ten minutes of samples that are a minute apart. */
@Tag("long")
@Tag("full")
class AlertRulesIT {
    private static final Path RULES = Path.of("..", "docs", "alerts.yaml");
    private static final String ISLANDS = "GossipIslands";
    private static final List<NodeAlert> NODE_ALERTS = List.of(
            new NodeAlert("GossipNoQuorum", "gossip_quorum_held", "", "1 0x9", "1 0 1x8"),
            new NodeAlert("GossipProblem", "gossip_problem", "code='hidden'", "1x10", "1x3 0x6"),
            new NodeAlert("GossipReplicaBehind", "gossip_lag_current_seconds", "", "11x10", "0 60 10x8"),
            new NodeAlert("GossipFlapping", "gossip_changes_total", "kind='failed'", "0+1x10", "0x4 2x5"));

    /** An alert on a single series, with values that fire it and values that must not. */
    record NodeAlert(String name, String metric, String labels, String firing, String harmless) {}

    private final List<Map<String, String>> series = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void shouldHaveCasesForEachAlert() throws IOException {
        final Set<String> supplied = Pattern.compile("alert: (\\w+)")
                .matcher(Files.readString(RULES))
                .results()
                .map(found -> found.group(1))
                .filter(name -> !name.equals(ISLANDS))
                .collect(Collectors.toSet());
        assertEquals(supplied, NODE_ALERTS.stream().map(NodeAlert::name).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @FieldSource("NODE_ALERTS")
    void shouldFireOnlyWhenAFaultLasts(final NodeAlert alert) throws IOException {
        add(alert.metric(), "a", alert.labels(), alert.harmless());
        assertFires(false, alert.name());
        add(alert.metric(), "b", alert.labels(), alert.firing());
        assertFires(true, alert.name());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        three alone,                     1 1 1,     1, true
        two and two,                     2 2 2 2,   1, true
        two and one,                     2 2 1,     1, true
        two alone and scraped twice,     1 1,       2, true
        single node,                     1,         1, false
        healthy,                         3 3 3,     1, false
        healthy and scraped twice,       3 3 3,     2, false
        three members and two observers, 3 3 3 3 3, 1, false
        """)
    void shouldReportIslandsOnlyWhenTheClusterHasSplit(
            final String name, final String membersUp, final int jobs, final boolean fires) throws IOException {
        final String[] counts = membersUp.split(" ", -1);
        for (int job = 0; job < jobs; job++) {
            for (int node = 0; node < counts.length; node++) {
                addNode("n" + node, job, counts[node] + "x10", "0x10");
            }
        }
        assertFires(fires, ISLANDS);
    }

    @Test
    void shouldReportOnlyAnIsolatedNodeWhenScrapesDisagreeThroughoutARollout() throws IOException {
        addNode("a", 0, "3 2 ".repeat(5) + "3", "0+1x10");
        addNode("b", 0, "2 3 ".repeat(5) + "2", "0+1x10");
        for (int minute = 0; minute < 10; minute++) {
            add("gossip_members", "starting-" + minute, "state='up'", "_ ".repeat(minute) + "1 stale");
        }
        assertFires(false, ISLANDS);
        addNode("isolated", 0, "1x10", "0x10");
        assertFires(true, ISLANDS);
    }

    @Test
    void shouldNotReportIslandsWhenARolloutLeavesAsManyObserversAsMembers() throws IOException {
        for (final String node : List.of("a", "b", "gateway-0", "gateway-1")) {
            addNode(node, 0, "3 2x8 3", "0+1x10");
        }
        assertFires(false, ISLANDS);
    }

    @Test
    void shouldNotReportIslandsWhenObserversAreExcludedAsTheRuleAdvises() throws IOException {
        for (final String node : List.of("a", "gateway-0", "gateway-1")) {
            addNode(node, 0, "1x10", "0x10");
        }
        assertFires(true, ISLANDS);
        final String rules = Files.readString(RULES);
        final String advice = Pattern.compile("gossip_quorum_held\\{.*}")
                .matcher(rules)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        assertFires(false, ISLANDS, rules.replace("gossip_quorum_held == 1", advice + " == 1"));
    }

    private void addNode(final String node, final int job, final String up, final String joined) {
        final String label = "job='" + job + "'";
        add("gossip_members", node, label + ",state='up'", up);
        add("gossip_changes_total", node, label + ",kind='joined'", joined);
        add("gossip_quorum_held", node, label, "1x10");
    }

    private void add(final String metric, final String node, final String labels, final String values) {
        series.add(Map.of("series", metric + "{cluster='shop',node='" + node + "'," + labels + "}", "values", values));
    }

    private void assertFires(final boolean expected, final String alert) throws IOException {
        assertFires(expected, alert, Files.readString(RULES));
    }

    /** Asserts whether the alert has fired at any time. */
    private void assertFires(final boolean expected, final String alert, final String rules) throws IOException {
        final Map<String, Object> check = Map.of(
                "expr",
                "sum by (cluster) (max_over_time(ALERTS{alertname='" + alert + "',alertstate='firing'}[1h]))",
                "eval_time",
                "10m",
                "exp_samples",
                expected ? List.of(Map.of("labels", "{cluster='shop'}", "value", 1)) : List.of());
        final Map<String, Object> test =
                Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(check));
        Files.writeString(folder.resolve("alerts.yaml"), rules);
        final Path file = Files.writeString(
                folder.resolve("test.yaml"),
                new Yaml().dump(Map.of("rule_files", List.of("alerts.yaml"), "tests", List.of(test))));
        final FinishedProcess run =
                FinishedProcess.run(new ProcessBuilder(promtool(), "test", "rules", file.toString()));
        assertEquals(0, run.exitCode(), () -> run.output() + run.errors());
    }

    private static String promtool() {
        try {
            // Some releases of Debian have a separate package for it.
            final Path bundled = DebianProgram.of("prometheus").resolveSibling("promtool");
            return (Files.exists(bundled) ? bundled : DebianProgram.of("promtool")).toString();
        } catch (final IllegalStateException e) {
            System.out.println("SKIPPED, no promtool here: " + e.getMessage());
            return abort(e.getMessage());
        }
    }
}
