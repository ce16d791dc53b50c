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
import io.gossip.spi.service.ServiceOffer;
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
    private final Map<StoreKey<ServiceOffer>, ServiceOffer> resting;

    private Services(
            final ServiceNode node,
            final String zone,
            final Duration drainTime,
            final Map<Instance, Integer> open,
            final AtomicBoolean areOffered,
            final Map<StoreKey<ServiceOffer>, ServiceOffer> resting) {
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
        Endpoint.at(1).offer(name, "");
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
        final StoreKey<ServiceOffer> key = ServiceOffer.key(service);
        final ServiceOffer offer = Arguments.notNull(endpoint, "endpoint").offer(zone, OwnProcess.NAME);
        resting.remove(key);
        node.store().updateSelf(key, offer);
        if (areOffered.compareAndSet(false, true)) {
            node.beforeLeaving(this::drainAll);
        }
    }

    /** When the JVM ends, the good-bye and the end of a server come side by side. */
    private void drainAll() {
        node.atNextStart(this::offerAgain);
        CompletableFuture.allOf(own().stream()
                        .map(ServiceOffer::key)
                        .flatMap(key -> said(key).filter(offer -> offer.record().isUp()).stream()
                                .map(offer -> rest(key, offer)))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private Optional<ServiceOffer> said(final StoreKey<ServiceOffer> key) {
        return node.store().value(node.store().nodeId(), key);
    }

    private CompletableFuture<Void> rest(final StoreKey<ServiceOffer> key, final ServiceOffer offer) {
        resting.put(key, offer);
        return drain(key, offer);
    }

    /** What the application has said of a service meanwhile holds, also through another object of this class. */
    private void offerAgain() {
        resting.keySet()
                .forEach(each -> resting.computeIfPresent(each, (key, offer) -> {
                    if (said(key).equals(Optional.of(offer.draining()))) {
                        node.store().updateSelf(key, offer);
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
        final StoreKey<ServiceOffer> key = ServiceOffer.key(service);
        resting.remove(key);
        return said(key).map(offer -> drain(key, offer)).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> drain(final StoreKey<ServiceOffer> key, final ServiceOffer offer) {
        CompletableFuture<Boolean> known;
        try {
            node.store().updateSelf(key, offer.draining());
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
        final StoreKey<ServiceOffer> key = ServiceOffer.key(service);
        resting.remove(key);
        node.store().removeSelf(key);
    }

    /** {@return the names of all services that have a live instance, in lower case; a new, sorted set} */
    public Set<String> names() {
        final Set<String> names = new TreeSet<>();
        node.store().storeKeys().forEach(key -> ServiceRecord.service(key)
                .filter(service -> !instances(service).isEmpty())
                .ifPresent(names::add));
        return names;
    }

    /**
     * Returns the live instances of a service: those that are offered, are not drained, and whose members this node considers up.
     *
     * @param service the name of the service
     * @return the instances in the order of their node ids; empty if none is alive
     * @throws InvalidValueException if the name is not valid
     */
    public List<Instance> instances(final String service) {
        return read(service).live();
    }

    /**
     * Returns the instances that are worth calling, for load balancers. These are the live {@link #instances} or, if there are none, the
     * instances that failed last (within 30 seconds of each other). A failure detector can be wrong, so an old address is better than none.
     * A drained instance is never a candidate.
     *
     * @param service the name of the service
     * @return the instances in the order of their node ids
     * @throws InvalidValueException if the name is not valid
     */
    public List<Instance> candidates(final String service) {
        return read(service).candidates();
    }

    private InstanceList read(final String service) {
        return InstanceList.read(node.store(), service, open);
    }

    /**
     * Chooses an instance for a request. It prefers the caller's {@linkplain #zone zone} as long as that has its share of the instances. Of
     * two random instances it takes the one with fewer {@linkplain Instance#begin open requests} from this process (Mitzenmacher, <i>The
     * Power of Two Choices in Randomized Load Balancing</i>, 2001).
     *
     * @param service the name of the service
     * @return one of the {@link #candidates}, so a failed instance if none is alive; empty if there is no candidate
     * @throws InvalidValueException if the name is not valid
     */
    public Optional<Instance> choose(final String service) {
        return Choice.of(candidates(service), zone, node.random());
    }

    /**
     * Calls a listener with the live {@link #instances} of a service, now and after each change. The list is empty when the last instance
     * has drained or failed.
     *
     * @param service the name of the service
     * @param listener called serially, on the executor of the node's listeners
     * @return the subscription, which also ends when the node is closed
     * @throws InvalidValueException if an argument is null or the name is not valid
     * @throws LifecycleException if the node is closed
     */
    public Subscription watch(final String service, final Consumer<? super List<Instance>> listener) {
        Arguments.notNull(listener, "listener");
        return node.onChange(ServiceRecord.key(service), new InstanceWatch<>(() -> instances(service), listener));
    }

    /**
     * Calls a listener with the {@link #candidates} of a service, now and after each change. It is also called, with an unchanged list,
     * when the last live instances fail and when they recover.
     *
     * @param service the name of the service
     * @param listener called serially, on the executor of the node's listeners
     * @return the subscription, which also ends when the node is closed
     * @throws InvalidValueException if an argument is null or the name is not valid
     * @throws LifecycleException if the node is closed
     */
    public Subscription watchCandidates(final String service, final Consumer<? super List<Instance>> listener) {
        Arguments.notNull(listener, "listener");
        return node.onChange(
                ServiceRecord.key(service),
                new InstanceWatch<>(() -> read(service), list -> listener.accept(list.candidates())));
    }
}
