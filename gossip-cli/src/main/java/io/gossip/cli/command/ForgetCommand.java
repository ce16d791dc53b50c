package io.gossip.cli.command;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AgentProxy;
import io.gossip.cli.query.ForgetRow;
import io.gossip.cli.query.MemberRow;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.PlainText;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a permanently failed member from the quorum. */
@Command(
        name = "forget",
        description = {
            "Declare that a DOWN node is permanently gone. The quorum no longer counts it, unless it rejoins.",
            "Fails if the node is unknown or not DOWN. Lists any members of the first release, which treat this "
                    + "as a graceful leave."
        })
final class ForgetCommand implements Callable<Integer> {
    /** The wire version of nodes that cannot distinguish {@code forget} from a graceful leave. */
    private static final long FIRST_RELEASE = 0;

    @Mixin
    private AgentChoice choice;

    @Parameters(index = "0", paramLabel = "ID", description = "The node that is gone.")
    private NodeId node;

    @Override
    public Integer call() {
        final AgentProxy agent = choice.agent();
        final List<MemberRow> members = agent.members();
        final List<String> old = members.stream()
                .filter(member -> member.status() == NodeStatus.UP && member.wireVersion() == FIRST_RELEASE)
                .map(member -> member.node().value())
                .toList();
        final ForgetRow result = agent.forget(node);
        if (!result.wasKnown()) {
            throw new ControlException("the agent knows no such node, see `gossip members`, nodeId=" + node);
        }
        choice.print(
                () -> Json.object()
                        .put("node", node.value())
                        .put("quorum", result.quorum())
                        .putTexts("firstRelease", old),
                () -> text(result, old));
        return 0;
    }

    private String text(final ForgetRow result, final List<String> old) {
        final String done = node + " is forgotten and no longer counts for the quorum; the quorum is "
                + (result.inQuorum() ? "held, " : "lost, ") + result.up() + " of " + result.members() + " up, "
                + result.needed() + " needed";
        final String warning =
                "warning: nodes of the first release treat it as having left, even if they can still reach it: "
                        + String.join(", ", old);
        return PlainText.of(done) + "\n" + (old.isEmpty() ? "" : PlainText.of(warning) + "\n");
    }
}
