package io.gossip.bench.locks;

import java.time.Duration;

/** Three servers and some clients on loopback, which share one lock. */
interface LockService extends AutoCloseable {
    String HOST = "127.0.0.1";
    int SERVERS = 3;
    Duration TIMEOUT = Duration.ofSeconds(60);

    /** Acquires the lock through a client, runs the work, and returns when the release has been confirmed. Each client has one caller at a time. */
    void withLock(int client, Runnable work) throws Exception;

    @Override
    void close();
}
