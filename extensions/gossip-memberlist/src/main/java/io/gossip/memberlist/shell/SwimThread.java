package io.gossip.memberlist.shell;

import io.gossip.LifecycleException;
import io.gossip.memberlist.swim.Network;
import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.StreamLimits;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.spi.TransportException;
import io.gossip.spi.UserCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjLongConsumer;

/**
 * What surrounds a {@link SwimNode} in a real process: sockets, a clock, and the thread that drives all of it. Other threads hand it
 * what they want done.
 */
public final class SwimThread implements Network, UserCode.Steps {
    private static final int MAX_PACKET_LENGTH = 1 << 16;

    /** Then connections and time get their turn, however many packets wait. */
    private static final int PACKETS_IN_A_ROW = 1_000;

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** After a turn that failed, lest one that always fails takes a whole core. */
    private static final long PAUSE_NS = 10_000_000;

    private record Task(ObjLongConsumer<SwimNode> command, CompletableFuture<Void> end) {
        private void refuse() {
            end.completeExceptionally(new LifecycleException("this member has stopped, make a new one"));
        }
    }

    private final long originNs = System.nanoTime();
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    private final ByteBuffer packet = ByteBuffer.allocate(MAX_PACKET_LENGTH);
    private final Sockets sockets;
    private final Selector selector;
    private final Connections connections;
    private final Thread thread;
    private SwimNode node;
    private Runnable afterWork;
    private volatile boolean stopped;
    private boolean hasFailed;

    /**
     * Opens the sockets; nothing is read before {@link #start}.
     *
     * @param name of the member, for that of the thread
     * @param bind port 0 for any that is free
     * @throws TransportException when that is not possible
     */
    public SwimThread(final String name, final InetSocketAddress bind, final StreamLimits limits) {
        sockets = Sockets.open(bind);
        try {
            selector = Selector.open();
            sockets.datagrams().register(selector, SelectionKey.OP_READ);
            sockets.server().register(selector, SelectionKey.OP_ACCEPT);
        } catch (final IOException e) {
            closeSockets();
            throw new TransportException("cannot watch sockets, bind=" + bind, e);
        }
        connections = new Connections(selector, sockets.server(), limits);
        thread = new Thread(this::run, "gossip-memberlist-" + name);
        thread.setDaemon(true);
    }

    /** The sockets are let go only with it. */
    private void closeSelector() {
        try {
            selector.close();
        } catch (final IOException e) {
            throw new TransportException("cannot close the selector", e);
        }
    }

    private void closeSockets() {
        try {
            sockets.close();
        } catch (final IOException e) {
            throw new TransportException("cannot close sockets", e);
        }
    }

    public int port() {
        return sockets.port();
    }

    /**
     * Begins to take part.
     *
     * @param endpoint where others reach this member
     * @param published called after each turn of the thread, on it
     */
    public void start(final SwimNode swim, final SwimEndpoint endpoint, final Runnable published) {
        node = swim;
        afterWork = published;
        node.start(endpoint, nowNs());
        published.run();
        thread.start();
    }

    private long nowNs() {
        return System.nanoTime() - originNs;
    }

    /**
     * Has something done by the thread that drives the node; at once if that is the calling one.
     *
     * @return completed when it is done; with a {@link LifecycleException} when this has stopped
     */
    public CompletableFuture<Void> submit(final ObjLongConsumer<SwimNode> command) {
        final Task task = new Task(command, new CompletableFuture<>());
        if (isCurrent()) {
            perform(task);
            return task.end;
        }
        tasks.add(task);
        selector.wakeup();
        if (stopped) {
            refuseTasks();
        }
        return task.end;
    }

    private void perform(final Task task) {
        try {
            task.command.accept(node, nowNs());
            task.end.complete(null);
        } catch (final Throwable e) {
            task.end.completeExceptionally(e);
        }
    }

    private void refuseTasks() {
        for (Task task = tasks.poll(); task != null; task = tasks.poll()) {
            task.refuse();
        }
    }

    /** @return whether the calling thread is the one that drives the node */
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Waits until the node has left. */
    public void awaitEnd(final Duration patience) {
        if (isCurrent()) {
            return;
        }
        try {
            thread.join(patience.toMillis());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends without a good-bye, and waits for that, though not for ever: a listener may hold the thread up. */
    public void stop() {
        stopped = true;
        selector.wakeup();
        awaitEnd(PATIENCE);
    }

    private void run() {
        try {
            UserCode.run(this);
        } finally {
            stopped = true;
            connections.close(nowNs());
            node.stop();
            closeSockets();
            refuseTasks();
            closeSelector();
        }
    }

    @Override
    public boolean tryStep() {
        if (stopped || node.isOver(nowNs())) {
            return false;
        }
        try {
            turn();
        } catch (final IOException e) {
            throw new UncheckedIOException("the selector fails", e);
        }
        return true;
    }

    /** The first is logged: the next turn may go well, when there is memory again. */
    @Override
    public void onFailure(final Throwable thrown) {
        if (!hasFailed) {
            hasFailed = true;
            System.getLogger("io.gossip.memberlist").log(Level.ERROR, "a turn of the member's thread failed", thrown);
        }
        LockSupport.parkNanos(PAUSE_NS);
    }

    /** What has arrived is read before the node looks at the time: after a pause it may hold the answer that seems to be missing. */
    private void turn() throws IOException {
        final long deadlineNs = Math.min(node.deadlineNs(), connections.deadlineNs());
        final long waitNs = deadlineNs - nowNs();
        if (waitNs <= 0) {
            selector.selectNow();
        } else {
            selector.select(1 + TimeUnit.NANOSECONDS.toMillis(waitNs));
        }
        final long nowNs = nowNs();
        for (final SelectionKey key : selector.selectedKeys()) {
            if (!key.isValid()) {
                continue;
            }
            if (key.channel() == sockets.datagrams()) {
                readPackets(nowNs);
            } else if (key.channel() == sockets.server()) {
                connections.accept(key, nowNs);
            } else {
                connections.work(key, node, nowNs);
            }
        }
        selector.selectedKeys().clear();
        for (Task task = tasks.poll(); task != null; task = tasks.poll()) {
            perform(task);
        }
        connections.expire(nowNs);
        node.run(nowNs);
        afterWork.run();
    }

    private void readPackets(final long nowNs) throws IOException {
        for (int i = 0; i < PACKETS_IN_A_ROW; i++) {
            packet.clear();
            final InetSocketAddress from =
                    (InetSocketAddress) sockets.datagrams().receive(packet);
            if (from == null) {
                return;
            }
            final Bytes ip = Bytes.of(from.getAddress().getAddress());
            node.onPacket(packet.array(), packet.position(), new SwimEndpoint(ip, from.getPort()), nowNs);
        }
    }

    @Override
    public void send(final SwimEndpoint to, final byte[] bytes) {
        try {
            sockets.datagrams().send(ByteBuffer.wrap(bytes), address(to));
        } catch (final IOException e) {
            return; // lost, like others on their way
        }
    }

    /** @param endpoint one that can be used */
    private static InetSocketAddress address(final SwimEndpoint endpoint) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(endpoint.ip().toArray()), endpoint.port());
        } catch (final UnknownHostException e) {
            throw new IllegalArgumentException("no address, endpoint=" + endpoint, e);
        }
    }

    @Override
    public void exchange(
            final SwimEndpoint to, final byte[] request, final long timeoutNs, final AnswerHandler handler) {
        connections.dial(address(to), request, nowNs() + timeoutNs, handler);
    }
}
