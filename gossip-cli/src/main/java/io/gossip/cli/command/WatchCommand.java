package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.cli.query.ChangeRow;
import io.gossip.core.monitoring.export.Json;
import io.gossip.core.monitoring.export.ReadableValue;
import io.gossip.spi.PlainText;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Prints the values of a key or a prefix, and then their changes. */
@Command(
        name = "watch",
        description = {
            "Print each node's value of a key, or of all keys with a prefix, and then each change on one line.",
            "An entry is removed when it is deleted or expires, or its node is no longer up. Values that change "
                    + "quickly may be skipped, but the last one is always printed. Fails when the agent exits."
        })
final class WatchCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Parameters(index = "0", paramLabel = "KEY", description = KeyName.DESCRIPTION)
    private String key;

    @Option(names = "--prefix", description = "Watch all keys that start with KEY. An empty KEY matches all keys.")
    private boolean isPrefix;

    @Option(names = "--node", paramLabel = "ID", description = "Print only the values of this node.")
    private Optional<NodeId> node;

    @Option(names = "--type", paramLabel = "TYPE", description = "Decode the values as " + ValueType.NAMES + ".")
    private Optional<ValueType> type;

    private boolean hasBegun;

    @Override
    public Integer call() {
        choice.agent().watch(checkedKey(), isPrefix, this::print);
        return 0;
    }

    private String checkedKey() {
        try {
            return isPrefix ? KeyPrefix.bytes(key).text() : StoreKey.bytes(key).name();
        } catch (final InvalidValueException e) {
            throw new ParameterException(choice.command(), e.getMessage(), e);
        }
    }

    /** Handles a change or a heartbeat, and returns whether standard output is still open. */
    private boolean print(final Optional<ChangeRow> row) {
        if (!hasBegun) {
            hasBegun = true;
            choice.print(
                    () -> Json.object().put("event", "watching").put("key", key).put("prefix", isPrefix), () -> "");
        }
        row.filter(change -> node.isEmpty() || node.get().equals(change.node()))
                .ifPresent(change -> choice.print(() -> json(change), () -> text(change)));
        return choice.isRead();
    }

    private static String event(final ChangeRow change) {
        return change.value().isPresent() ? "put" : "remove";
    }

    private Json json(final ChangeRow change) {
        final Json json = Json.object()
                .put("event", event(change))
                .put("node", change.node().value())
                .put("key", change.key());
        return change.value()
                .map(value -> type.isPresent() ? type.get().put(json, value) : json.putValue(value))
                .orElse(json);
    }

    private String text(final ChangeRow change) {
        return PlainText.of(event(change) + "  " + change.node() + "  " + change.key())
                + change.value()
                        .map(value -> "  " + (type.isPresent() ? type.get().text(value) : ReadableValue.of(value)))
                        .orElse("")
                + "\n";
    }
}
