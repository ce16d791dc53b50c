package io.gossip.cli.command;

import io.gossip.cli.control.ControlException;
import io.gossip.core.monitoring.export.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lets an agent leave and end. */
@Command(
        name = "leave",
        description = {
            "Make the agent leave the cluster gracefully and exit.",
            "Fails when not all others could be told in 2 s: to them it will have failed."
        })
final class LeaveCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Override
    public Integer call() {
        final boolean wereAllTold = choice.agent().leave();
        choice.print(() -> Json.object().put("toldAll", wereAllTold), () -> "");
        if (!wereAllTold) {
            throw new ControlException(
                    "it left, but not all others could be told in time: to them it will have failed");
        }
        return 0;
    }
}
