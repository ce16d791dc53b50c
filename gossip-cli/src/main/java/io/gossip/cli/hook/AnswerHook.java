package io.gossip.cli.hook;

import io.gossip.Answerer;
import io.gossip.Asked;
import io.gossip.GossipException;
import java.util.Arrays;

/** Responds to queries with the output of a shell command. Commands run one at a time, and are killed when their query times out. */
public final class AnswerHook implements Answerer<byte[], byte[]> {
    /** The longest response that an agent's message limits allow. */
    private static final int MAX_LENGTH = 64 << 10;

    private final String topic;
    private final ShellCommand command;
    private final HookListener listener;

    /** Creates a hook that runs the shell command {@code line} and reports failures to the listener. */
    public AnswerHook(final String topic, final String line, final HookListener listener) {
        this.topic = topic;
        this.command = new ShellCommand(line, MAX_LENGTH);
        this.listener = listener;
    }

    @Override
    public void onQuestion(final Asked<byte[], byte[]> asked) {
        if (asked.left().isZero()) {
            return;
        }
        final HookTrigger trigger = new HookTrigger(asked.from(), topic, "", "");
        try {
            asked.answer(withoutLineEnd(
                    command.run(trigger, asked.value(), () -> !asked.left().isZero())));
        } catch (final GossipException e) {
            asked.refuse(e.getMessage());
            listener.onFailure(trigger, e.getMessage());
        }
    }

    /** Removes trailing newlines, as command substitution in a shell does. */
    private static byte[] withoutLineEnd(final byte[] output) {
        int length = output.length;
        while (length > 0 && output[length - 1] == '\n') {
            length--;
        }
        return Arrays.copyOf(output, length);
    }
}
