package io.gossip.cli.hook;

import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import java.util.concurrent.TimeUnit;

/** Runs a shell command for each event and each gap. Commands run one at a time, so a slow one delays events or causes gaps. */
public final class EventHook implements MessageListener<byte[]> {
    /** The timeout of a command, equal to the default retention time of events. */
    private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(1);

    private final ShellCommand command;
    private final HookListener listener;

    /** Creates a hook that runs the shell command {@code line} and reports failures to the listener. */
    public EventHook(final String line, final HookListener listener) {
        this.command = new ShellCommand(line, ShellCommand.NO_OUTPUT);
        this.listener = listener;
    }

    @Override
    public void onMessage(final Message<byte[]> message) {
        run(
                new HookTrigger(message.from(), message.topic().name(), String.valueOf(message.number()), ""),
                message.value());
    }

    @Override
    public void onMissed(final NodeId from, final long atMost) {
        run(new HookTrigger(from, "", "", String.valueOf(atMost)), new byte[0]);
    }

    private void run(final HookTrigger trigger, final byte[] value) {
        final long startNs = System.nanoTime();
        try {
            command.run(trigger, value, () -> System.nanoTime() - startNs < LIMIT_NS);
        } catch (final HookException e) {
            listener.onFailure(trigger, e.getMessage());
        }
    }
}
