package io.gossip.cli.control;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Streams rows from any thread to a client, with back pressure. An empty row is sent as a heartbeat at the start and after each idle
 * second, so that each side notices when the other is gone.
 */
public final class RowFeed implements AutoCloseable {
    private static final long HEARTBEAT_MS = 1_000;

    private static final FieldWriter HEARTBEAT = new FieldWriter();

    /** Long enough for a client whose output is paused in a pager. */
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(10);

    private final BlockingQueue<FieldWriter> rows;
    private final Reply reply;
    private volatile boolean isClosed;

    /**
     * Creates a feed.
     *
     * @param reply receives the rows, and must not be used otherwise meanwhile
     * @param capacity the number of rows that can be queued before {@link #put} blocks, at least 1
     */
    public RowFeed(final Reply reply, final int capacity) {
        this.reply = reply;
        this.rows = new ArrayBlockingQueue<>(capacity);
    }

    /** Queues a row from any thread. Blocks while the queue is full, and returns immediately after {@link #close}. */
    public void put(final FieldWriter row) {
        try {
            while (!isClosed && !rows.offer(row, HEARTBEAT_MS, TimeUnit.MILLISECONDS)) {
                // Check again whether the feed was closed.
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Sends rows and heartbeats on the thread that serves the client.
     *
     * @param count the number of rows after which to return
     * @throws IOException if the client disconnects or the write times out
     */
    public void send(final long count) throws IOException {
        reply.within(WRITE_TIMEOUT);
        reply.row(HEARTBEAT);
        long left = count;
        while (left > 0) {
            final FieldWriter next = nextOrNull();
            reply.within(WRITE_TIMEOUT);
            reply.row(next == null ? HEARTBEAT : next);
            left -= next == null ? 0 : 1;
        }
    }

    private FieldWriter nextOrNull() {
        try {
            return rows.poll(HEARTBEAT_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException e) {
            // Only the end of the connection stops the feed.
            return null;
        }
    }

    /** Releases blocked producers. Idempotent. */
    @Override
    public void close() {
        isClosed = true;
        rows.clear();
    }
}
