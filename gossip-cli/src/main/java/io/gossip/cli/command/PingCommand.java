package io.gossip.cli.command;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.monitoring.export.Json;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lets an agent ping a node. */
@Command(
        name = "ping",
        description = {
            "Ping a node from the agent. Only the node with that id answers. A known node needs no address.",
            "Fails after three attempts without an answer."
        })
final class PingCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Parameters(index = "0", paramLabel = "ID", description = "The node that must answer.")
    private NodeId node;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "HOST:PORT",
            description = "The node's address; optional if the agent knows the node.")
    private Optional<NodeAddress> address;

    @Override
    public Integer call() {
        final Duration roundTrip = choice.agent().ping(node, address);
        choice.print(
                () -> Json.object().put("node", node.value()).put("roundTripNs", roundTrip.toNanos()),
                () -> String.format(Locale.ROOT, "%s answered in %.3f ms%n", node, milliseconds(roundTrip)));
        return 0;
    }

    private static double milliseconds(final Duration time) {
        return (double) time.toNanos() / TimeUnit.MILLISECONDS.toNanos(1);
    }
}
