package io.gossip.services;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.spi.Arguments;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.service.ServiceRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Services that are found by name. A process says which it offers, and every member knows all instances out of its own memory: no server, and
 * no thread. Names are the same in upper and lower case. Any thread; make one and keep it, since it counts open requests.
 */
public final class Services {
    private static final Duration ALL_KNOW = Duration.ofSeconds(1);
    private static final Duration USUAL_DRAIN_TIME = Duration.ofMillis(250);
    private static final Duration MAX_DRAIN_TIME = Duration.ofHours(1);

    private final ServiceNode node;
    private final String zone;
    private final Duration drainTime;
    private final Map<Instance, Integer> open;
    /** Whether the node waits for these before it says good-bye. */
    private final AtomicBoolean areOffered;
    /** What was drained only since the node stops: it is offered again when that starts. */
    private final Map<StoreKey<ServiceRecord>, ServiceRecord> resting;

    private Services(
            final ServiceNode node,
            final String zone,
            final Duration drainTime,
            final Map<Instance, Integer> open,
            final AtomicBoolean areOffered,
            final Map<StoreKey<ServiceRecord>, ServiceRecord> resting) {
        this.node = node;
        this.zone = zone;
        this.drainTime = drainTime;
        this.open = open;
        this.areOffered = areOffered;
        this.resting = resting;
    }

    /**
     * {@return the services of its cluster}
     *
     * @param node may be started before or after this
     * @throws InvalidValueException when it is null
     */
    public static Services of(final Gossiper node) {
        final Services services = of(new RealServiceNode(Arguments.notNull(node, "node")));
        services.withdrawFormer();
        return services;
    }

    /**
     * The same on a node of a simulation, in virtual time.
     *
     * @param node {@code cluster.node("n0")}, which runs; in its next life it needs other {@code Services}
     * @return the services of its cluster
     * @throws InvalidValueException when it is null
     */
    public static Services of(final ModuleNode node) {
        return of(new VirtualServiceNode(Arguments.notNull(node, "node")));
    }

    private static Services of(final ServiceNode node) {
        return new Services(
                node,
                node.zone(),
                USUAL_DRAIN_TIME,
                new ConcurrentHashMap<>(),
                new AtomicBoolean(),
                new ConcurrentHashMap<>());
    }

    /** What an earlier process has offered would be asked for here, too. */
    private void withdrawFormer() {
        own().forEach(service ->
                OwnProcess.removeFormer(node.store(), ServiceRecord.key(service), ServiceRecord::process));
    }

    /** {@return names of services that this member's record has} */
    private List<String> own() {
        final GossipStore store = node.store();
        return store.localNodeInfo(store.nodeId()).entries().keySet().stream()
                .flatMap(name -> ServiceRecord.service(name).stream())
                .toList();
    }

    /**
     * {@return these services with that zone}
     *
     * @param name of the zone that this process runs in, if it is another than that of the node: it is told with each service, and
     *     {@link #choose} prefers instances there
     * @throws InvalidValueException when it is null, longer than 100 characters, or has blanks or what cannot be seen
     */
    public Services zone(final String name) {
        Endpoint.at(1).record(name, "");
        return new Services(node, name, drainTime, open, areOffered, resting);
    }

    /**
     * {@return these services with that time for requests under way}
     *
     * @param time how long {@link #drain} waits once the others know, for requests that they had chosen this instance for: 0 to 1 hour, a
     *     quarter of a second unless set. Callers that have just started, or get little processor time, need seconds. A node that stops drains
     *     with the time of the object that offered first, and waits no longer than half its leave timeout
     * @throws InvalidValueException when it is null or out of range
     */
    public Services drainTime(final Duration time) {
        Arguments.inRange(time, Duration.ZERO, MAX_DRAIN_TIME, "drainTime");
        return new Services(node, zone, time, open, areOffered, resting);
    }

    /** As {@link #offer(String, Endpoint)}, by HTTP at this member's address. */
    public void offer(final String service, final int port) {
        offer(service, Endpoint.at(port));
    }

    /**
     * Says that this process takes requests for a service. Call it when the server does: others come at once. It stands until it is
     * drained or withdrawn, or the process ends; offering it again replaces what was said. A node that says good-bye drains it before, and
     * offers it again when it is started again.
     *
     * @param service its name, 1 to 100 characters without blanks, all visible; what is to stand in a URL has letters, digits and hyphens
     * @param endpoint where
     * @throws InvalidValueException when an argument is null or malformed
     * @throws LimitExceededException when this node has too many keys
     */
    public void offer(final String service, final Endpoint endpoint) {
        final StoreKey<ServiceRecord> key = ServiceRecord.key(service);
        final ServiceRecord record = Arguments.notNull(endpoint, "endpoint").record(zone, OwnProcess.NAME);
        resting.remove(key);
        node.store().updateSelf(key, record);
        if (areOffered.compareAndSet(false, true)) {
            node.beforeLeaving(this::drainAll);
        }
    }

    /** When the JVM ends, the good-bye and the end of a server come side by side. */
    private void drainAll() {
        node.atNextStart(this::offerAgain);
        CompletableFuture.allOf(own().stream()
                        .map(ServiceRecord::key)
                        .flatMap(key ->
                                said(key).filter(ServiceRecord::isUp).stream().map(record -> rest(key, record)))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private Optional<ServiceRecord> said(final StoreKey<ServiceRecord> key) {
        return node.store().value(node.store().nodeId(), key);
    }

    private CompletableFuture<Void> rest(final StoreKey<ServiceRecord> key, final ServiceRecord record) {
        resting.put(key, record);
        return drain(key, record);
    }

    /** What the application has said of a service meanwhile holds, also through another object of this class. */
    private void offerAgain() {
        resting.keySet()
                .forEach(each -> resting.computeIfPresent(each, (key, record) -> {
                    if (said(key).equals(Optional.of(record.draining()))) {
                        node.store().updateSelf(key, record);
                    }
                    return null;
                }));
    }

    /**
     * Says that this process takes no new requests for a service soon: call it before its server stops. Nobody is sent here again, even if
     * nobody else is left.
     *
     * @return completes when the server may stop: the others know, which is waited for a second, and requests under way have had the
     *     {@link #drainTime} to arrive. Never fails
     * @throws InvalidValueException when the name is none
     */
    public CompletableFuture<Void> drain(final String service) {
        final StoreKey<ServiceRecord> key = ServiceRecord.key(service);
        resting.remove(key);
        return said(key).map(record -> drain(key, record)).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> drain(final StoreKey<ServiceRecord> key, final ServiceRecord record) {
        CompletableFuture<Boolean> known;
        try {
            node.store().updateSelf(key, record.draining());
            known = node.messenger().spread(ALL_KNOW).reached(1);
        } catch (final LifecycleException e) {
            // It has ended, maybe just now, and others have heard of that.
            known = CompletableFuture.completedFuture(true);
        }
        return known.thenCompose(all -> node.after(drainTime));
    }

    /**
     * Offers a service no more. {@link #drain} goes before.
     *
     * @throws InvalidValueException when the name is none
     */
    public void withdraw(final String service) {
        final StoreKey<ServiceRecord> key = ServiceRecord.key(service);
        resting.remove(key);
        node.store().removeSelf(key);
    }

    /** {@return names of all services that have an instance, in lower case; a fresh set in order} */
    public Set<String> names() {
        final Set<String> names = new TreeSet<>();
        node.store().storeKeys().forEach(key -> ServiceRecord.service(key)
                .filter(service -> !instances(service).isEmpty())
                .ifPresent(names::add));
        return names;
    }

    /**
     * {@return instances that take requests, as far as this member knows. When there is none, those that failed last while they did: an
     * old address is better than none. In the order of members; empty when nobody has offered it}
     *
     * @param service its name
     * @throws InvalidValueException when the name is none
     */
    public List<Instance> instances(final String service) {
        return InstanceList.read(node.store(), service, open);
    }

    /**
     * Chooses an instance for a request: one in the same {@linkplain #zone zone}, as long as the zone has its fair part of them; and of two at
     * random the one with fewer {@linkplain Instance#begin open requests} of this process (Mitzenmacher, <i>The Power of Two Choices in
     * Randomized Load Balancing</i>, 2001).
     *
     * @param service its name
     * @return one of {@link #instances}; empty when there is none
     * @throws InvalidValueException when the name is none
     */
    public Optional<Instance> choose(final String service) {
        return Choice.of(instances(service), zone, node.random());
    }

    /**
     * Hears of the instances of a service, now and after each change, one call after the other.
     *
     * @param service its name
     * @param listener is given {@link #instances}; runs where the node's listeners do
     * @return the registration; it ends with the node, too
     * @throws InvalidValueException when an argument is null or the name none
     * @throws LifecycleException when the node is closed
     */
    public Subscription watch(final String service, final Consumer<? super List<Instance>> listener) {
        return node.onChange(
                ServiceRecord.key(service),
                new InstanceWatch(() -> instances(service), Arguments.notNull(listener, "listener")));
    }
}
