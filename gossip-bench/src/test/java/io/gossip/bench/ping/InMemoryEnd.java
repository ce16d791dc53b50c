package io.gossip.bench.ping;

/** A base for test doubles, which have no socket to connect, wait on or close. */
abstract class InMemoryEnd implements PingEnd {
    @Override
    public final int port() {
        return 0;
    }

    @Override
    public final void connect(final int port) {}

    @Override
    public final void idle(final boolean hasWorked) {}

    @Override
    public final void close() {}
}
