package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossip.Gossiper;
import io.gossip.it.process.DebianProgram;
import io.gossip.it.process.PrintingProcess;
import io.gossip.jqwik.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A Prometheus set up as the manual says, whose targets have labels named as ours. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("full")
class PrometheusIT {
    private static final Path DOCS = Path.of("..", "docs").toAbsolutePath();
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Pattern EXPRESSION = Pattern.compile("\"expr\": \"(.+)\",?\n");
    private static final String YAML_BEGINS = "```yaml\n";
    private static final String LABELS = "\n        labels: {cluster: eu, node: worker-1}\n";

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = FreePorts.next();

    @TempDir
    private Path folder;

    private static Gossiper node(final String id, final String... members) {
        final Gossiper node = Gossiper.builder()
                .nodeId(id)
                .clusterId("shop")
                .members(members)
                .transport("udp")
                .http("0")
                .build();
        node.start();
        return node;
    }

    private PrintingProcess launch(final List<Gossiper> targets) throws IOException {
        final Path program;
        try {
            program = DebianProgram.of("prometheus");
        } catch (final IllegalStateException e) {
            System.out.println("SKIPPED, no Prometheus here: " + e.getMessage());
            return abort(e.getMessage());
        }
        final String page = Files.readString(DOCS.resolve("monitoring.md"));
        final int begin = page.indexOf(YAML_BEGINS) + YAML_BEGINS.length();
        String settings = page.substring(begin, page.indexOf("```", begin)).stripTrailing() + LABELS;
        for (int i = 0; i < targets.size(); i++) {
            settings = settings.replace(
                    "shop-" + i + ":8080",
                    targets.get(i).httpAddress().orElseThrow().toString());
        }
        final Path file = Files.writeString(
                folder.resolve("prometheus.yaml"),
                "global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}\nrule_files: ['"
                        + DOCS.resolve("alerts.yaml") + "']\n" + settings);
        final PrintingProcess process = new PrintingProcess(
                "prometheus",
                new ProcessBuilder(
                                program.toString(),
                                "--config.file=" + file,
                                "--storage.tsdb.path=" + folder.resolve("data"),
                                "--web.listen-address=127.0.0.1:" + port)
                        .redirectErrorStream(true)
                        .start(),
                line -> {},
                () -> {});
        process.begin();
        return process;
    }

    /** Asks again and again until an answer has all these texts. */
    private void await(final String question, final String... texts) throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        final HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/api/v1/" + question))
                .build();
        String answer = "";
        while (!List.of(texts).stream().allMatch(answer::contains)) {
            assertTrue(System.nanoTime() < deadlineNs, question + " " + answer);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            answer = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    @Test
    void shouldShowOurLabelsOnTheDashboardAndInAlerts() throws IOException, InterruptedException {
        try (Gossiper well = node("a", "a");
                Gossiper alone = node("b", "b", "c")) {
            final PrintingProcess prometheus = launch(List.of(well, alone));
            try {
                prometheus.await("Server is ready to receive web requests");
                final List<String> shown = EXPRESSION
                        .matcher(Files.readString(DOCS.resolve("grafana.json")))
                        .results()
                        .map(found -> found.group(1)
                                .replace("\\\"", "\"")
                                .replace("$cluster", "shop")
                                .replace("$__rate_interval", "10s"))
                        .toList();
                assertEquals(6, shown.size());
                for (final String expression : shown) {
                    await(
                            "query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8),
                            expression.contains("by (kind)")
                                    ? new String[] {"\"kind\":\"failed\""}
                                    : new String[] {"\"cluster\":\"shop\"", "\"node\":\"b\""});
                }
                await("alerts", "\"GossipNoQuorum\"", "b of shop has no quorum");
            } finally {
                prometheus.kill();
            }
        }
    }
}
