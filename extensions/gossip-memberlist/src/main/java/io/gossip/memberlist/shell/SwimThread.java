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
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjLongConsumer;

/** Runs a {@link SwimNode} on a protocol thread with real sockets and a real clock. Other threads submit commands to it. */
public final class SwimThread implements Network, UserCode.Steps {
    private static final int MAX_PACKET_LENGTH = 1 << 16;

    /** Keeps a flood of packets from starving connections and timers. */
    private static final int MAX_PACKETS_PER_CYCLE = 1_000;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** The delay after a failed cycle, so that a persistent failure does not spin. */
    private static final long PAUSE_NS = 10_000_000;

    private record Task(ObjLongConsumer<SwimNode> command, CompletableFuture<Void> end) {
        private void refuse() {
            end.completeExceptionally(new LifecycleException("this member has stopped: start a new one"));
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
     * Opens the sockets. Nothing is read before {@link #start}.
     *
     * @param name the member's name, used in the thread name
     * @param bind the address; port 0 picks a free port
     * @throws TransportException if the sockets cannot be opened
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

    /** Registered sockets are released only when the selector is closed. */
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
     * Starts the node and its thread.
     *
     * @param endpoint the advertised address
     * @param published called on the protocol thread after each cycle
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
     * Runs a command on the protocol thread, immediately if that is the calling thread.
     *
     * @return a future that completes after the command, or fails with {@link LifecycleException} if the node has stopped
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

    /** Returns whether the caller is on the protocol thread. */
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Waits until the node has left. */
    public void awaitEnd(final Duration timeout) {
        if (isCurrent()) {
            return;
        }
        try {
            thread.join(timeout.toMillis());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops without a graceful leave. The wait for the thread is bounded, because a listener may block it. */
    public void stop() {
        stopped = true;
        selector.wakeup();
        awaitEnd(STOP_TIMEOUT);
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
            cycle();
        } catch (final IOException e) {
            throw new UncheckedIOException("the selector failed", e);
        }
        return true;
    }

    /** Logs the first failure and continues, because a cause such as a lack of memory may be temporary. */
    @Override
    public void onFailure(final Throwable thrown) {
        if (!hasFailed) {
            hasFailed = true;
            System.getLogger("io.gossip.memberlist")
                    .log(Level.ERROR, "a cycle of the protocol thread failed; further failures are not logged", thrown);
        }
        LockSupport.parkNanos(PAUSE_NS);
    }

    /** Reads input before it runs the timers, because acks may have arrived during a pause. */
    @SuppressWarnings("ReferenceEquality") // channels have identity
    private void cycle() throws IOException {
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
        for (int i = 0; i < MAX_PACKETS_PER_CYCLE; i++) {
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
        } catch (final IOException | UnsupportedAddressTypeException e) {
            return; // treated as packet loss
        }
    }

    /** Converts an endpoint, which must be usable. */
    private static InetSocketAddress address(final SwimEndpoint endpoint) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(endpoint.ip().toArray()), endpoint.port());
        } catch (final UnknownHostException e) {
            throw new IllegalArgumentException("invalid IP address, endpoint=" + endpoint, e);
        }
    }

    @Override
    public void exchange(
            final SwimEndpoint to, final byte[] request, final long timeoutNs, final AnswerHandler handler) {
        connections.dial(address(to), request, nowNs() + timeoutNs, handler);
    }
}
