package io.gossip.sim.network;

import io.gossip.NodeAddress;
import io.gossip.sim.time.SeededRandom;
import io.gossip.sim.time.VirtualTime;
import io.gossip.spi.Lane;

/**
 * Simulates the TCP events that the failure detector uses. A port accepts connections while its process exists, even if that is
 * paused, and refuses them otherwise. A process that exits closes its connections. No event crosses a cut link. Not thread-safe.
 */
final class Kernels {
    /** The initial SYN retransmission timeout of Linux. */
    private static final long REPEAT_NS = 1_000_000_000L;

    private static final int MAX_REPEATS = 3;
    private static final long RETRY_NS = 5_000_000_000L;
    /** Length of a SYN or SYN-ACK beyond the headers of a datagram. */
    private static final int REQUEST_LENGTH = 32;
    /** Length of the remaining packets in each direction, until the connection is closed. */
    private static final int CLOSE_LENGTH = 90;

    private final VirtualTime time;
    private final Hosts hosts;
    private final NetworkFaults faults;
    private final SeededRandom random = new SeededRandom(0);
    private boolean isSilent;

    Kernels(final VirtualTime time, final Hosts hosts, final NetworkFaults faults) {
        this.time = time;
        this.hosts = hosts;
        this.faults = faults;
    }

    /** Disables TCP events, to simulate a transport without them. */
    void silence() {
        isSilent = true;
    }

    /** A connection that is held open to detect the exit of a process. */
    static final class Watch {
        private final VirtualTransport watcher;
        private final Host host;
        /** The process that accepted the connection, or null while it is not open. */
        private VirtualTransport acceptor;

        Watch(final VirtualTransport watcher, final Host host) {
            this.watcher = watcher;
            this.host = host;
        }
    }

    /** Starts a watch. Returns null if events are disabled or the host does not exist yet, and the caller may retry. */
    Watch watchOrNull(final VirtualTransport watcher, final NodeAddress address) {
        final Host host = isSilent ? null : hosts.findOrNull(address);
        if (host == null) {
            return null;
        }
        final Watch watch = new Watch(watcher, host);
        connect(watcher, host, watch);
        return watch;
    }

    void knock(final VirtualTransport caller, final NodeAddress address) {
        final Host host = isSilent ? null : hosts.findOrNull(address);
        if (host != null) {
            connect(caller, host, null);
        }
    }

    private void connect(final VirtualTransport caller, final Host to, final Watch watchOrNull) {
        final long beganNs = time.nowNs();
        final Host from = caller.host();
        final LinkModel link = faults.linkOf(from, to);
        random.reseed(from.fates.nextLong());
        final long thereNs = link.latencyNs(random);
        long backNs = faults.linkOf(to, from).latencyNs(random);
        // The request may be lost, or the answer.
        final double loss = 1 - (1 - link.loss()) * (1 - link.loss());
        for (int repeats = 0; repeats < MAX_REPEATS && random.nextDouble() < loss; repeats++) {
            backNs += REPEAT_NS << repeats;
        }
        if (!SharedLink.isAny(from, to) && !SharedLink.isAny(to, from)) {
            time.schedule(time.nowNs() + thereNs + backNs, () -> onAnswer(caller, to, watchOrNull, beganNs));
        } else if (watchOrNull != null || caller.tryBeginKnock()) {
            new Attempt(caller, to, watchOrNull, thereNs, backNs).request();
        }
    }

    /** A connection attempt over shared links. Its packets are queued like others, and retransmitted if they are dropped. */
    private final class Attempt {
        private final VirtualTransport caller;
        private final Host to;
        private final Watch watchOrNull;
        private final long thereNs;
        private final long backNs;
        private final long beganNs = time.nowNs();
        private int repeats;

        Attempt(
                final VirtualTransport caller,
                final Host to,
                final Watch watchOrNull,
                final long thereNs,
                final long backNs) {
            this.caller = caller;
            this.to = to;
            this.watchOrNull = watchOrNull;
            this.thereNs = thereNs;
            this.backNs = backNs;
        }

        void request() {
            pass(caller.host(), to, thereNs, this::answer);
        }

        private void answer() {
            pass(to, caller.host(), backNs, this::end);
        }

        private void pass(final Host from, final Host receiver, final long wayNs, final Runnable next) {
            final long leftNs = SharedLink.pass(from, receiver, REQUEST_LENGTH, time.nowNs());
            if (leftNs >= 0) {
                time.schedule(leftNs + wayNs, next);
                return;
            }
            final long againNs = time.nowNs() + (REPEAT_NS << repeats++);
            if (againNs - beganNs < RETRY_NS) {
                time.schedule(againNs, this::request);
            } else if (watchOrNull != null) {
                retry(watchOrNull);
            } else {
                caller.endKnock();
            }
        }

        private void end() {
            SharedLink.pass(caller.host(), to, CLOSE_LENGTH, time.nowNs());
            SharedLink.pass(to, caller.host(), CLOSE_LENGTH, time.nowNs());
            if (watchOrNull == null) {
                caller.endKnock();
            }
            onAnswer(caller, to, watchOrNull, beganNs);
        }
    }

    private void onAnswer(final VirtualTransport caller, final Host to, final Watch watchOrNull, final long beganNs) {
        final Host from = caller.host();
        if (caller.isShut() || (watchOrNull != null && !caller.holds(watchOrNull, to.address))) {
            return;
        }
        final boolean isRejected = faults.isRejected(from, to);
        final boolean isSilent = from.isBlocked
                || faults.isCut(from, to)
                || faults.isCut(to, from)
                || (!isRejected && faults.isFiltered(Lane.RELIABLE, from, to, 0));
        final boolean isAccepted = !isSilent && !isRejected && to.transport != null;
        if (watchOrNull != null && isAccepted) {
            watchOrNull.acceptor = to.transport;
        } else if (watchOrNull != null) {
            retry(watchOrNull);
        }
        if (!isSilent) {
            caller.putSign(
                    isAccepted ? VirtualTransport.SignKind.ACCEPTED : VirtualTransport.SignKind.REFUSED,
                    to.address,
                    time.nowNs() - beganNs);
        }
    }

    private void retry(final Watch watch) {
        time.schedule(time.nowNs() + RETRY_NS, () -> {
            if (!watch.watcher.isShut() && watch.watcher.holds(watch, watch.host.address)) {
                connect(watch.watcher, watch.host, watch);
            }
        });
    }

    /** Notifies the watchers of a process that has exited or closed its port. */
    void onClosed(final VirtualTransport closed) {
        final Host host = closed.host();
        for (final Host other : hosts.inOrder()) {
            final Watch watch = other.transport == null ? null : other.transport.watchAtOrNull(host.address);
            if (watch != null && watch.acceptor == closed && !faults.isCut(host, other)) {
                watch.acceptor = null;
                random.reseed(host.fates.nextLong());
                final long atNs = time.nowNs() + faults.linkOf(host, other).latencyNs(random);
                time.schedule(atNs, () -> onEnd(watch));
            }
        }
    }

    private void onEnd(final Watch watch) {
        if (!watch.watcher.isShut() && watch.watcher.holds(watch, watch.host.address)) {
            watch.watcher.putSign(VirtualTransport.SignKind.ENDED, watch.host.address, 0);
            retry(watch);
        }
    }
}
