package io.gossip.cli.command;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AgentProxy;
import io.gossip.cli.query.EntryRow;
import io.gossip.cli.query.ValueRow;
import io.gossip.cli.report.Table;
import io.gossip.core.monitoring.export.Json;
import io.gossip.core.monitoring.export.ReadableValue;
import io.gossip.spi.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Prints the values of a key, or one node's. */
@Command(
        name = "get",
        description = {
            "Print each node's value of a key, or all values if no key is given. With --node, print only that node's, "
                    + "without a heading.",
            "Fails if there is no value. Values are never truncated, and are printed in hexadecimal after 0x if "
                    + "they are not UTF-8. A terminal shows all binary values in hexadecimal, with their number if they have 8 bytes."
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

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "Decode the values of KEY as " + ValueType.NAMES + ". Fails if one has another type.")
    private Optional<ValueType> type;

    @Override
    public Integer call() {
        if (type.isPresent() && key.isEmpty()) {
            throw new ParameterException(choice.command(), "--type needs a key, type=" + type.get());
        }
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
                        .put("values", values.stream().map(this::json).toList()),
                () -> node.isPresent() ? text(values.get(0)) + "\n" : table(values));
        type.ifPresent(wanted -> requireType(wanted, values));
    }

    /** Runs after the values are printed, so that one node with another type does not hide the others. */
    private void requireType(final ValueType wanted, final List<ValueRow> values) {
        for (final ValueRow value : values) {
            if (!wanted.accepts(value.value())) {
                throw new ControlException("a value has another type and is printed in hexadecimal, node='"
                        + value.node() + "' type=" + wanted + " length=" + value.value().length
                        + ": choose another --type, or omit it");
            }
        }
    }

    private String text(final ValueRow value) {
        if (type.isPresent()) {
            return type.get().text(value.value());
        }
        return RootCommand.isTerminal(choice.command().getCommandSpec())
                ? ReadableValue.of(value.value())
                : PlainText.of(value.value());
    }

    private Json json(final ValueRow value) {
        final Json json = json(value.node(), value.status());
        return type.isPresent() ? type.get().put(json, value.value()) : json.putValue(value.value());
    }

    private static Json json(final NodeId owner, final NodeStatus status) {
        return Json.object().put("node", owner.value()).put("status", status.name());
    }

    private String table(final List<ValueRow> values) {
        final Table table = new Table("NODE", "STATUS", "VALUE");
        values.forEach(value -> table.row(value.node(), value.status(), text(value)));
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
                    entries.forEach(entry ->
                            table.row(entry.value().node(), entry.value().status(), entry.key(), text(entry.value())));
                    return table.toString();
                });
    }
}
