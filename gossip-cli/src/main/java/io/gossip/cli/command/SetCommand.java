package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AgentProxy;
import io.gossip.core.monitoring.export.Json;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Writes or deletes a key of an agent's own. */
@Command(
        name = "set",
        description = {
            "Write or delete a key in the agent's own record.",
            "Fails if the value is too long, there are too many keys, or the key to delete does not exist."
        })
final class SetCommand implements Callable<Integer> {
    private static final Duration MAX_TTL = Duration.ofDays(3_650);

    @Mixin
    private AgentChoice choice;

    @Parameters(index = "0", paramLabel = "KEY", description = KeyName.DESCRIPTION)
    private KeyName key;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "The value, as text in the syntax of its type.")
    private Optional<String> value;

    @Option(names = "--delete", description = "Delete the key instead of writing a value.")
    private boolean isDelete;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "Encode the value as " + ValueType.NAMES + ". Default: utf8.")
    private Optional<ValueType> type;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "Delete the key after this time, such as 30s, unless it is written again.")
    private Optional<Duration> ttl;

    @Override
    public Integer call() {
        if (isDelete == value.isPresent()) {
            throw new ParameterException(choice.command(), "give either a value or --delete, key='" + key.text() + "'");
        }
        if (isDelete && (type.isPresent() || ttl.isPresent())) {
            throw new ParameterException(
                    choice.command(), "--type and --ttl need a value, and cannot be used with --delete");
        }
        if (ttl.isPresent() && (ttl.get().isZero() || ttl.get().compareTo(MAX_TTL) > 0)) {
            throw new ParameterException(
                    choice.command(), "must be 1ms to " + MAX_TTL.toDays() + "d, ttl=" + TimeSpan.text(ttl.get()));
        }
        final Optional<byte[]> bytes = value.map(this::encode);
        final AgentProxy agent = choice.agent();
        if (isDelete && !agent.delete(key.text())) {
            throw new ControlException("no value, key='" + key.text() + "'");
        }
        bytes.ifPresent(encoded -> ttl.ifPresentOrElse(
                time -> agent.set(key.text(), encoded, time), () -> agent.set(key.text(), encoded)));
        choice.print(() -> Json.object().put("key", key.text()).put("deleted", isDelete), () -> "");
        return 0;
    }

    private byte[] encode(final String text) {
        try {
            return type.orElse(ValueType.UTF8).encode(text);
        } catch (final InvalidValueException e) {
            throw new ParameterException(choice.command(), e.getMessage(), e);
        }
    }
}
