package io.gossip.cli.command;

import io.gossip.cli.query.EventRow;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the events that members publish. */
@Command(
        name = "listen",
        description = {
            "Print each new event on one line with its publisher, topic and value.",
            "Missed events are reported on standard error. Fails when the agent exits."
        })
final class ListenCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Parameters(arity = "0..*", paramLabel = "TOPIC", description = "The topics to print. Default: all topics.")
    private List<String> topics = new ArrayList<>();

    private boolean hasBegun;

    @Override
    public Integer call() {
        topics.forEach(topic -> TopicArgument.checked(topic, choice.command()));
        choice.agent().listen(topics, this::print);
        return 0;
    }

    /** Handles an event or a heartbeat, and returns whether standard output is still open. */
    private boolean print(final Optional<EventRow> event) {
        if (event.isPresent()) {
            print(event.get());
        } else if (!hasBegun) {
            hasBegun = true;
            choice.print(() -> Json.object().put("event", "listening").putTexts("topics", topics), () -> "");
        }
        return choice.isRead();
    }

    private void print(final EventRow event) {
        if (event.value().isEmpty() && !choice.isJson()) {
            RootCommand.printError(choice.command(), missed(event));
        } else {
            choice.print(() -> json(event), () -> text(event));
        }
    }

    private static String missed(final EventRow event) {
        return "missed " + (event.number() == 0 ? "some" : "up to " + event.number()) + " events, nodeId="
                + event.from();
    }

    private static Json json(final EventRow event) {
        final Json json = Json.object()
                .put("event", event.value().isPresent() ? "message" : "missed")
                .put("node", event.from().value());
        return event.value()
                .map(value -> json.put("topic", event.topic())
                        .put("number", event.number())
                        .putValue(value))
                .orElseGet(() -> json.put("atMost", event.number()));
    }

    private static String text(final EventRow event) {
        return PlainText.of(event.from() + "  " + event.topic()) + "  "
                + PlainText.of(event.value().orElseThrow()) + "\n";
    }
}
