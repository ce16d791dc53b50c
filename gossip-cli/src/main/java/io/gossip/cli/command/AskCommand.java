package io.gossip.cli.command;

import io.gossip.NodeId;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AnswerRow;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.PlainText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Sends a query to members through an agent, and prints their responses. */
@Command(
        name = "ask",
        description = {
            "Send a request to all members including the agent, or to the named ones, and print each answer.",
            "Fails if a member does not answer within the timeout, and prints the member and the reason."
        })
final class AskCommand implements Callable<Integer> {
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    @Mixin
    private AgentChoice choice;

    @Mixin
    private TopicArgument topic;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            defaultValue = "",
            description = "The payload of the request, as UTF-8.")
    private String value;

    @Option(
            names = "--node",
            paramLabel = "ID",
            description = "A member to ask; can be repeated. Default: all members.")
    private List<NodeId> nodes = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = TimeSpan.class,
            description = "How long to wait for answers, at most 1h. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    private final List<AnswerRow> missing = new ArrayList<>();
    private int asked;

    @Override
    public Integer call() {
        if (timeout.isZero() || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new ParameterException(choice.command(), "must be 1ms to 1h, timeout=" + TimeSpan.text(timeout));
        }
        choice.agent().ask(topic.name(), value.getBytes(StandardCharsets.UTF_8), timeout, nodes, this::take);
        missing.forEach(row -> choice.print(() -> json(row), () -> ""));
        if (!missing.isEmpty()) {
            throw new ControlException("no answer from " + missing.size() + " of " + asked + ": "
                    + missing.stream()
                            .map(row -> row.node() + ": " + row.fact())
                            .collect(Collectors.joining("; ")));
        }
        return 0;
    }

    /** Handles a response or a heartbeat, and returns whether standard output is still open. */
    private boolean take(final Optional<AnswerRow> next) {
        if (next.isPresent()) {
            asked++;
            final AnswerRow row = next.get();
            if (row.value().isPresent()) {
                choice.print(() -> json(row), () -> text(row));
            } else {
                missing.add(row);
            }
        }
        return choice.isRead();
    }

    private static Json json(final AnswerRow row) {
        final Json json = Json.object()
                .put("event", row.value().isPresent() ? "answer" : "missing")
                .put("node", row.node().value());
        return row.value()
                .map(json::putValue)
                .orElseGet(() -> json.put("reason", row.reason())
                        .put("mayHaveRun", row.mayHaveRun())
                        .put("fact", row.fact()));
    }

    private static String text(final AnswerRow row) {
        return PlainText.of(row.node().value()) + "  "
                + PlainText.of(row.value().orElseThrow()) + "\n";
    }
}
