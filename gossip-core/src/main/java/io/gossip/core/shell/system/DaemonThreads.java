package io.gossip.core.shell.system;

import java.util.concurrent.ThreadFactory;

/**
 * Threads of one name that keep no process alive.
 *
 * @param name of each
 */
public record DaemonThreads(String name) implements ThreadFactory {
    @Override
    public Thread newThread(final Runnable task) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
