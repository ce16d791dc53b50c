package io.gossip.cli.command;

import io.gossip.NodeId;
import io.gossip.cli.query.KeyRow;
import io.gossip.cli.report.DurationText;
import io.gossip.cli.report.Table;
import io.gossip.core.monitoring.export.Json;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the encryption keys with the members that hold and need them. */
@Command(
        name = "keys",
        description = "List the encryption keys, the nodes that hold each, and the nodes that still need it.")
final class KeysCommand implements Callable<Integer> {
    private static final int MAX_NAMES = 3;

    @Mixin
    private AgentChoice choice;

    @Override
    public Integer call() {
        final List<KeyRow> keys = choice.agent().keys();
        choice.print(
                () -> Json.object()
                        .put("keys", keys.stream().map(KeysCommand::json).toList()),
                () -> keys.isEmpty()
                        ? "no keys: packets are not encrypted\n"
                        : table(keys).toString());
        return 0;
    }

    private static Json json(final KeyRow key) {
        final Json json = Json.object()
                .put("key", key.id())
                .put("listed", key.isListed())
                .put("members", key.members())
                .putTexts("holders", texts(key.holders()))
                .putTexts("users", texts(key.users()));
        return key.idleNs() == KeyRow.NEVER ? json.putNull("idleNs") : json.put("idleNs", key.idleNs());
    }

    private static List<String> texts(final List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).toList();
    }

    private static Table table(final List<KeyRow> keys) {
        final Table table = new Table("KEY", "HERE", "HELD BY", "LAST PACKET", "NEEDED BY");
        int position = 1;
        for (final KeyRow key : keys) {
            table.row(
                    key.id(),
                    key.isListed() ? String.valueOf(position++) : "ends in " + DurationText.of(key.endsInNs()),
                    key.holders().size() + " of " + key.members(),
                    key.idleNs() == KeyRow.NEVER ? "-" : DurationText.of(key.idleNs()) + " ago",
                    needed(key.users()));
        }
        return table;
    }

    private static String needed(final List<NodeId> users) {
        if (users.isEmpty()) {
            return "none";
        }
        final String names =
                users.stream().limit(MAX_NAMES).map(NodeId::toString).collect(Collectors.joining(", "));
        return users.size() > MAX_NAMES ? names + " and " + (users.size() - MAX_NAMES) + " more" : names;
    }
}
