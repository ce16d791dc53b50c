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
            "Fails if some members could not be notified within 2 s. They will see the agent as failed."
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
                    "the agent left, but not all members could be notified in time: the rest will see it as failed");
        }
        return 0;
    }
}
