package io.gossip.core.shell.system;

import java.util.concurrent.ThreadFactory;

/**
 * Creates the library's own threads. They keep no process alive, and take neither the context class loader nor the inheritable
 * thread-locals of the thread that happens to create them.
 *
 * @param name the name of each thread
 * @param loader the context class loader of each thread, which may be null
 */
public record DaemonThreads(String name, ClassLoader loader) implements ThreadFactory {
    @Override
    public Thread newThread(final Runnable task) {
        final Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    }
}
