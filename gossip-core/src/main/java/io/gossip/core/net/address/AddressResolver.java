package io.gossip.core.net.address;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.address.IpLiteral;
import io.gossip.spi.address.NameService;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Where destinations are. Literals are known at once and for good; a name is looked up on another thread when it is first
 * used and when its time is up, and while that lasts, or fails, the last address known stays in use: an outage of the
 * name service alone takes no cluster apart. Bounded: the destination not used for longest gives way.
 *
 * <p>{@link #resolve} belongs to the driving thread, {@link #close} to any.
 */
public final class AddressResolver {
    private static final float LOAD_FACTOR = 0.75f;
    private static final int INITIAL_CAPACITY = 64;
    /** Of one name; the nodes of a larger service are met through those. */
    private static final int MAX_ADDRESSES = 256;
    /** Several, so that one name whose servers do not answer does not delay all others. */
    private static final int MAX_THREADS = 4;

    private static final int MAX_QUEUED_LOOKUPS = 256;
    private static final long THREAD_IDLE_MS = 10;

    /** Which addresses the sockets can reach. */
    public enum Family {
        /** IPv4 only. */
        IPV4,
        /** IPv6 only: bound to an address of that kind. */
        IPV6,
        /** Both: bound to all addresses, over IPv6. */
        DUAL
    }

    private final NameService names;
    private final Family family;
    private final LinkLocalZones zones;
    private final ResolverTimes times;
    private final Runnable onFailure;
    private final ThreadPoolExecutor lookups;
    private final Map<NodeAddress, Resolution> resolutions;

    /**
     * @param names asked on other threads
     * @param family addresses of others count as not found
     * @param zones by which interface link-local addresses are reached that do not say it
     * @param times the clock, how long answers are good for, and how many are kept
     * @param onFailure called for every destination that could not be resolved, on any thread
     */
    public AddressResolver(
            final NameService names,
            final Family family,
            final LinkLocalZones zones,
            final ResolverTimes times,
            final Runnable onFailure) {
        this(names, family, zones, times, onFailure, new DaemonThreads());
    }

    AddressResolver(
            final NameService names,
            final Family family,
            final LinkLocalZones zones,
            final ResolverTimes times,
            final Runnable onFailure,
            final ThreadFactory threads) {
        this.lookups = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                THREAD_IDLE_MS,
                TimeUnit.MILLISECONDS,
                new ArrayBlockingQueue<>(MAX_QUEUED_LOOKUPS),
                threads);
        lookups.allowCoreThreadTimeOut(true);
        this.names = Arguments.notNull(names, "names");
        this.family = Arguments.notNull(family, "family");
        this.zones = Arguments.notNull(zones, "zones");
        this.times = Arguments.notNull(times, "times");
        this.onFailure = Arguments.notNull(onFailure, "onFailure");
        this.resolutions = new LinkedHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(final Map.Entry<NodeAddress, Resolution> eldest) {
                return size() > times.capacity();
            }
        };
    }

    /**
     * When answers are to be asked for again.
     *
     * @param clock monotonic nanoseconds; read by any thread
     * @param ttlNs how long an address that was found is used before it is looked up again
     * @param negativeTtlNs how long a failure is believed
     * @param capacity destinations kept
     */
    public record ResolverTimes(LongSupplier clock, long ttlNs, long negativeTtlNs, int capacity) {
        /** @throws InvalidValueException when the clock is null */
        public ResolverTimes {
            Arguments.notNull(clock, "clock");
        }
    }

    /** @return what is known now; allocates nothing for a destination used lately. A lookup may have been started. */
    public Resolution resolve(final NodeAddress destination) {
        Resolution known = resolutions.get(destination);
        if (known == null) {
            known = first(destination);
            resolutions.put(destination, known);
        }
        if (known.isLiteral()) {
            known.follow(zones);
        } else if (known.isDue(times.clock().getAsLong())) {
            lookUp(known);
        }
        return known;
    }

    private void lookUp(final Resolution name) {
        if (lookups.getQueue().remainingCapacity() == 0) {
            return;
        }
        final Runnable lookup = () -> query(name);
        name.begin();
        try {
            lookups.execute(lookup);
        } catch (final RejectedExecutionException | OutOfMemoryError e) {
            // The resolver is closed, or the process can start no more threads. The next use tries again.
            lookups.remove(lookup);
            name.giveUp();
        }
    }

    /**
     * Nobody answers at the address in use: the next one of the same name takes its place, and the name is looked up again as soon
     * as a failure would be. Belongs to the driving thread.
     */
    public void onSilence(final NodeAddress destination) {
        final Resolution known = resolutions.get(destination);
        if (known != null && !known.isLiteral()) {
            known.useNext();
            if (known.isOlderThan(times.negativeTtlNs(), times.clock().getAsLong())) {
                lookUp(known);
            }
        }
    }

    /**
     * The owner of a destination was heard from a place. Belongs to the driving thread.
     *
     * @return whether the destination is a name that is known not to lead there; it is looked up anew then
     */
    public boolean isElsewhere(final NodeAddress destination, final NodeAddress source) {
        final Resolution known = resolve(destination);
        final boolean isElsewhere = !known.isLiteral()
                && known.address() != null
                && !known.addresses().contains(source);
        if (isElsewhere
                && known.isOlderThan(times.negativeTtlNs(), times.clock().getAsLong())) {
            lookUp(known);
        }
        return isElsewhere;
    }

    /**
     * The owner of a name answers at that place: the name leads there, until a look-up tells something new. Belongs to the driving
     * thread.
     */
    public void redirect(final NodeAddress destination, final NodeAddress source) {
        final Resolution known = resolve(destination);
        final InetAddress literal = IpLiteral.parseOrNull(source.host());
        if (!known.isLiteral() && literal != null && isReachable(literal)) {
            known.redirect(new InetSocketAddress(literal, source.port()));
        }
    }

    private Resolution first(final NodeAddress destination) {
        final InetAddress literal = IpLiteral.parseOrNull(destination.host());
        if (literal == null) {
            return Resolution.ofName(destination, times.clock().getAsLong());
        }
        if (!isReachable(literal)) {
            onFailure.run();
            return Resolution.ofLiteral(destination, null);
        }
        return LinkLocalZones.isMissing(literal)
                ? Resolution.ofUnzoned(destination, literal)
                : Resolution.ofLiteral(destination, new InetSocketAddress(literal, destination.port()));
    }

    /** Addresses that stand for many are no destination: whoever claims to live at one would have others flood it. */
    private boolean isReachable(final InetAddress address) {
        if (address.isAnyLocalAddress() || address.isMulticastAddress()) {
            return false;
        }
        return family == Family.DUAL || (family == Family.IPV6) == (address instanceof Inet6Address);
    }

    /** Looks a name up and says what came of it; on a lookup thread. */
    private void query(final Resolution name) {
        List<InetSocketAddress> found = List.of();
        try {
            found = Stream.of(names.lookup(name.destination().host()))
                    .filter(this::isReachable)
                    .distinct()
                    .limit(MAX_ADDRESSES)
                    .map(address ->
                            new InetSocketAddress(address, name.destination().port()))
                    .toList();
        } catch (final UnknownHostException | RuntimeException e) {
            // Nobody knows it, or may be asked. Counted, and tried again when the time is up.
        } finally {
            // An error, too, must not leave it under way for ever.
            answer(name, found);
        }
    }

    private void answer(final Resolution name, final List<InetSocketAddress> found) {
        final long nowNs = times.clock().getAsLong();
        if (found.isEmpty()) {
            onFailure.run();
            name.fail(nowNs, nowNs + times.negativeTtlNs());
        } else {
            name.succeed(found, nowNs, nowNs + times.ttlNs());
        }
    }

    /** Starts no lookup any more; any thread. */
    public void close() {
        lookups.getQueue().clear();
        lookups.shutdown();
    }

    private static final class DaemonThreads implements ThreadFactory {
        private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

        @Override
        public Thread newThread(final Runnable work) {
            final Thread thread = new Thread(null, work, "gossip-lookup", 0, false);
            thread.setContextClassLoader(loader);
            thread.setDaemon(true);
            return thread;
        }
    }
}
