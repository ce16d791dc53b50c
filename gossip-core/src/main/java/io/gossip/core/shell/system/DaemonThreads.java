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
        final Thread thread = new LibraryThread(task, name, inheritsThreadLocals);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    }

    /** Returns whether such a factory has created the current thread. Application code runs on it only as a callback. */
    public static boolean isLibraryThread() {
        return Thread.currentThread() instanceof LibraryThread;
    }

    private static final class LibraryThread extends Thread {
        LibraryThread(final Runnable task, final String name, final boolean inheritsThreadLocals) {
            super(null, task, name, 0, inheritsThreadLocals);
        }
    }
}
