package io.gossip.cli.command;

import io.gossip.core.monitoring.export.Json;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Publishes an event through an agent. */
@Command(
        name = "publish",
        description = {
            "Publish an event to all members; see listen.",
            "Fails while the agent's event log is full, and prints when to try again."
        })
final class PublishCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Mixin
    private TopicArgument topic;

    @Parameters(index = "1", paramLabel = "VALUE", description = "The payload of the event, as UTF-8.")
    private String value;

    @Override
    public Integer call() {
        final long number = choice.agent().publish(topic.name(), value.getBytes(StandardCharsets.UTF_8));
        choice.print(() -> Json.object().put("topic", topic.name()).put("number", number), () -> "");
        return 0;
    }
}
