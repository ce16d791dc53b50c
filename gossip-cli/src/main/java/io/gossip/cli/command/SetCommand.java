package io.gossip.cli.command;

import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AgentProxy;
import io.gossip.core.monitoring.export.Json;
import java.nio.charset.StandardCharsets;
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
    @Mixin
    private AgentChoice choice;

    @Parameters(index = "0", paramLabel = "KEY", description = KeyName.DESCRIPTION)
    private KeyName key;

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value, as UTF-8.")
    private Optional<String> value;

    @Option(names = "--delete", description = "Delete the key instead of writing a value.")
    private boolean isDelete;

    @Override
    public Integer call() {
        if (isDelete == value.isPresent()) {
            throw new ParameterException(choice.command(), "give either a value or --delete, key='" + key.text() + "'");
        }
        final AgentProxy agent = choice.agent();
        if (isDelete && !agent.delete(key.text())) {
            throw new ControlException("no value, key='" + key.text() + "'");
        }
        value.ifPresent(text -> agent.set(key.text(), text.getBytes(StandardCharsets.UTF_8)));
        choice.print(() -> Json.object().put("key", key.text()).put("deleted", isDelete), () -> "");
        return 0;
    }
}
