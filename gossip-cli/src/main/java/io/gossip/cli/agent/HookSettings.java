package io.gossip.cli.agent;

import io.gossip.InvalidValueException;
import io.gossip.Messenger;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.cli.hook.AnswerHook;
import io.gossip.cli.hook.EventHook;
import io.gossip.cli.hook.HookListener;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The shell commands that an agent runs for events and queries.
 *
 * @param onEvent the command for every event
 * @param answers the command for each query topic
 */
public record HookSettings(Optional<String> onEvent, Map<String, String> answers) {
    /** Settings without any command. */
    public static final HookSettings NONE = new HookSettings(Optional.empty(), Map.of());

    /**
     * Validates the settings.
     *
     * @throws InvalidValueException if a topic is invalid or a command is blank, as it is when a shell variable was not set
     */
    public HookSettings {
        onEvent.ifPresent(line -> requireCommand(line, "onEvent"));
        answers = Map.copyOf(new TreeMap<>(answers));
        answers.forEach((topic, line) -> requireCommand(line, "answer to " + Topic.bytes(topic)));
    }

    private static void requireCommand(final String line, final String name) {
        if (line.isBlank()) {
            throw new InvalidValueException("no command, " + name + "='" + line + "'");
        }
    }

    /** Registers the hooks with the messenger. */
    void run(final Messenger messenger, final HookListener listener) {
        onEvent.ifPresent(line -> messenger.subscribeToAll(new EventHook(line, listener)));
        answers.forEach((name, line) -> {
            final Topic<byte[]> topic = Topic.bytes(name);
            messenger.answer(Question.of(topic, topic.codec()), new AnswerHook(name, line, listener));
        });
    }
}
