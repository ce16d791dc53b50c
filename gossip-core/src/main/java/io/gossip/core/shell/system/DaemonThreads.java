package io.gossip.core.shell.system;

import java.util.concurrent.ThreadFactory;

/**
 * Creates the library's own threads. They keep no process alive, and do not take the context class loader of the thread that
 * happens to create them.
 *
 * @param name the name of each thread
 * @param loader the context class loader of each thread, which may be null
 * @param inheritsThreadLocals whether each thread takes the inheritable thread-locals of its creator
 */
public record DaemonThreads(String name, ClassLoader loader, boolean inheritsThreadLocals) implements ThreadFactory {
    /** Creates a factory whose threads inherit no thread-locals. */
    public DaemonThreads(final String name, final ClassLoader loader) {
        this(name, loader, false);
    }

    @Override
    public Thread newThread(final Runnable task) {
        final Thread thread = new Thread(null, task, name, 0, inheritsThreadLocals);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    }
}
