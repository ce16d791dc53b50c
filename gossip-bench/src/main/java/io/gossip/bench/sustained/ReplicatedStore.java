package io.gossip.bench.sustained;

/** A cluster in this process, in which each node writes its own keys and reads a local replica of all keys. Thread-safe. */
interface ReplicatedStore extends AutoCloseable {
    /** The number of keys that each node writes. */
    int KEYS = 1_000;

    void put(int owner, int key, long value);

    /** Returns the value in the reader's replica, or 0 if it has none. */
    long get(int reader, int owner, int key);

    @Override
    void close();
}
