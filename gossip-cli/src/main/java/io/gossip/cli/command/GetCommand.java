package io.gossip.cli.command;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AgentProxy;
import io.gossip.cli.query.EntryRow;
import io.gossip.cli.query.ValueRow;
import io.gossip.cli.report.Table;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the values of a key, or one node's. */
@Command(
        name = "get",
        description = {
            "Print each node's value of a key, or all values if no key is given. With --node, print only that node's, "
                    + "without a heading.",
            "Fails if there is no value. Values are never truncated, and are printed in hexadecimal after 0x if "
                    + "they are not UTF-8."
        })
final class GetCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = KeyName.DESCRIPTION)
    private Optional<KeyName> key;

    @Option(
            names = "--node",
            paramLabel = "ID",
            description = "Node whose value to print, alone and without a heading.")
    private Optional<NodeId> node;

    @Override
    public Integer call() {
        final AgentProxy agent = choice.agent();
        if (key.isPresent()) {
            printValues(
                    key.get(),
                    agent.get(key.get().text()).stream()
                            .filter(value -> isAsked(value.node()))
                            .toList());
        } else {
            printEntries(agent.entries().stream()
                    .filter(entry -> isAsked(entry.value().node()))
                    .toList());
        }
        return 0;
    }

    private boolean isAsked(final NodeId owner) {
        return node.isEmpty() || node.get().equals(owner);
    }

    private void requireAny(final List<?> found) {
        if (found.isEmpty()) {
            throw new ControlException("no value"
                    + key.map(name -> ", key='" + name + "'").orElse("")
                    + node.map(id -> (key.isPresent() ? "" : ",") + " node='" + id + "'")
                            .orElse(""));
        }
    }

    private void printValues(final KeyName name, final List<ValueRow> values) {
        requireAny(values);
        choice.print(
                () -> Json.object()
                        .put("key", name.text())
                        .put(
                                "values",
                                values.stream()
                                        .map(value -> json(value.node(), value.status())
                                                .putValue(value.value()))
                                        .toList()),
                () -> node.isPresent() ? PlainText.of(values.get(0).value()) + "\n" : table(values));
    }

    private static Json json(final NodeId owner, final NodeStatus status) {
        return Json.object().put("node", owner.value()).put("status", status.name());
    }

    private static String table(final List<ValueRow> values) {
        final Table table = new Table("NODE", "STATUS", "VALUE");
        values.forEach(value -> table.row(value.node(), value.status(), PlainText.of(value.value())));
        return table.toString();
    }

    private void printEntries(final List<EntryRow> entries) {
        requireAny(entries);
        choice.print(
                () -> Json.object()
                        .put(
                                "values",
                                entries.stream()
                                        .map(entry -> json(
                                                        entry.value().node(),
                                                        entry.value().status())
                                                .put("key", entry.key())
                                                .putValue(entry.value().value()))
                                        .toList()),
                () -> {
                    final Table table = new Table("NODE", "STATUS", "KEY", "VALUE");
                    entries.forEach(entry -> table.row(
                            entry.value().node(),
                            entry.value().status(),
                            entry.key(),
                            PlainText.of(entry.value().value())));
                    return table.toString();
                });
    }
}
