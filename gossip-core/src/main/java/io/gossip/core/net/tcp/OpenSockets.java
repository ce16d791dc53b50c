package io.gossip.core.net.tcp;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A selector and the channels registered with it. Any thread may close all of them.
 *
 * <p>Guarantee: a channel registered before {@link #close()} is closed by it, and a later one is closed at once. Assumption: the driving
 * thread never waits for this object's lock while it selects, because closing waits for the select to end.
 */
public final class OpenSockets {
    private final Selector selector;
    private final Consumer<SocketEvent> events;
    private final Set<SelectableChannel> channels = Collections.newSetFromMap(new IdentityHashMap<>());
    private volatile boolean isClosed;

    private final WakeupPipe wakeupPipe;
    private final SelectionKey wakeupKey;
    private final Consumer<SelectionKey> collector = new Collector();
    // Used by the selecting thread.
    private List<SelectionKey> selected = List.of();

    private OpenSockets(final Selector selector, final Consumer<SocketEvent> events) throws IOException {
        this.selector = selector;
        this.events = events;
        try {
            final Pipe pipe = Pipe.open();
            channels.add(pipe.sink());
            channels.add(pipe.source());
            pipe.sink().configureBlocking(false);
            this.wakeupKey = pipe.source().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            this.wakeupPipe = new WakeupPipe(pipe);
        } catch (final IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** A class, because a lambda would slow down the start of the first node. */
    private final class Collector implements Consumer<SelectionKey> {
        @Override
        public void accept(final SelectionKey key) {
            selected.add(key);
        }
    }

    /**
     * {@return a new selector without channels}
     *
     * @param events counts what happens to the sockets; called on any thread
     * @throws IOException when this process may open no more files
     */
    public static OpenSockets create(final Consumer<SocketEvent> events) throws IOException {
        // To close its first socket the JDK opens two others, and without room for them it can never close any.
        SocketChannel.open().close();
        return new OpenSockets(Selector.open(), events);
    }

    /** {@return the selector} */
    public Selector selector() {
        return selector;
    }

    /**
     * Waits for a ready channel or a {@link #wakeup}. May return early. For the driving thread.
     *
     * @param ready receives the keys of the ready channels
     * @param timeoutMs the longest wait, or 0 for none
     * @throws IOException when the selector fails
     */
    public void select(final List<SelectionKey> ready, final long timeoutMs) throws IOException {
        selected = ready;
        if (timeoutMs > 0) {
            // A thread that is descheduled in a wake-up makes those of other threads ineffective, so poll meanwhile.
            selector.select(collector, wakeupPipe.isWriting() ? 1 : timeoutMs);
        } else {
            selector.selectNow(collector);
        }
        try {
            if (ready.remove(wakeupKey)) {
                wakeupPipe.drain();
            }
        } catch (final ClosedChannelException e) {
            // Another thread has closed this object.
        }
    }

    /** Ends the current or the next {@link #select}. Any thread. The caller and the selecting thread never wait for each other. */
    public void wakeup() {
        try {
            wakeupPipe.signal();
        } catch (final IOException e) {
            selector.wakeup(); // the pipe is closed or broken
        }
    }

    /** {@return whether {@link #close()} has been called} */
    public boolean isClosed() {
        return isClosed;
    }

    void report(final SocketEvent event) {
        events.accept(event);
    }

    /**
     * Takes ownership of a channel and registers it with the selector.
     *
     * @param channel the channel, which is made non-blocking
     * @param operations the interest set
     * @param listener attached to the key
     * @return the key, or null when this object is closed, in which case the channel is closed too
     * @throws IOException when the channel cannot be registered; it is closed
     */
    public synchronized SelectionKey registerOrNull(
            final SelectableChannel channel, final int operations, final ReadyListener listener) throws IOException {
        if (isClosed) {
            closeOne(channel);
            return null;
        }
        try {
            channel.configureBlocking(false);
            final SelectionKey key = channel.register(selector, operations, listener);
            channels.add(channel);
            return key;
        } catch (final IOException e) {
            closeOne(channel);
            throw e;
        }
    }

    /**
     * Closes a channel. If it is registered, its file descriptor is released by the next select.
     *
     * @param channel a channel, registered or not
     */
    public synchronized void close(final SelectableChannel channel) {
        channels.remove(channel);
        closeOne(channel);
    }

    /** Closes all channels and the selector. */
    public synchronized void close() {
        isClosed = true;
        channels.forEach(this::closeOne);
        channels.clear();
        // Last, because it releases the descriptors of the registered channels. It also ends a select in progress.
        closeOne(selector);
    }

    private void closeOne(final Closeable resource) {
        try {
            resource.close();
        } catch (final IOException e) {
            report(SocketEvent.CLOSE_FAILED);
        }
    }
}
