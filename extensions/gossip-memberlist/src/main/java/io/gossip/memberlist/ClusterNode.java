package io.gossip.memberlist;

import io.gossip.GossipException;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.memberlist.shell.SwimThread;
import io.gossip.memberlist.swim.Layer;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.swim.SwimSettings;
import io.gossip.memberlist.wire.Codecs;
import io.gossip.memberlist.wire.StreamLimits;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimEnvelope;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.Verdict;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjLongConsumer;

/**
 * A member of a cluster that speaks the protocol of hashicorp/memberlist. It runs from its making until it leaves or is closed, on a thread of
 * its own. Every method may be called from any thread; those that wait say so, and may not be called by listeners.
 */
public abstract class ClusterNode implements AutoCloseable {
    private static final StreamLimits LIMITS = new StreamLimits(20 << 20, 1 << 16);

    private final String name;
    private final SwimThread thread;
    private final SwimEndpoint endpoint;
    private final SwimNode node;
    private long shown = -1;
    private volatile List<ClusterMember> members = List.of();

    ClusterNode(final MemberlistConfig config, final String name, final SwimSettings defaults, final Layer layer) {
        this.name = name;
        final InetAddress host = Endpoints.resolve(config.bind());
        final NodeAddress told = config.advertise().orElse(config.bind());
        final InetAddress toldHost = config.advertise().isEmpty() ? host : Endpoints.resolve(told);
        if (toldHost.isAnyLocalAddress()) {
            throw new InvalidValueException(
                    "others cannot reach it there, advertise the address at which they can, address=" + told);
        }
        thread = new SwimThread(name, new InetSocketAddress(host, config.bind().port()), LIMITS);
        endpoint = Endpoints.of(toldHost, told.port() == 0 ? thread.port() : told.port());
        final SecureRandom secure = new SecureRandom();
        final SwimEnvelope envelope = new SwimEnvelope(config.label(), config.keys(), secure);
        node = new SwimNode(
                name,
                config.settings(defaults),
                Codecs.of(envelope, config.compression(), LIMITS),
                thread,
                layer,
                new SplittableRandom(secure.nextLong()));
    }

    /** Begins to take part, once the subclass is whole. */
    final void begin() {
        thread.start(node, endpoint, this::show);
    }

    /** After each turn of the thread that drives the node, on it, and before anybody hears that something is done. */
    private void show() {
        if (shown != node.changes()) {
            shown = node.changes();
            members = node.members().stream().map(this::view).toList();
        }
    }

    abstract ClusterMember view(SwimMember member);

    /** {@return its name} */
    public final String name() {
        return name;
    }

    /** {@return where others reach it} */
    public final NodeAddress address() {
        return Endpoints.toAddress(endpoint);
    }

    /** {@return all members that are known, this one among them, also those that failed or left within the last day} */
    public final List<ClusterMember> members() {
        return members;
    }

    /**
     * Asks members to let this one in, all at once, and waits for their answers, 10 s at most. Names are looked up by the calling thread.
     *
     * @param seeds any members
     * @return how many have answered and let it in. Not those of another cluster or version, nor those that know another member of its name:
     *     they are in the log, with the reason
     * @throws io.gossip.spi.TransportException when a name is unknown
     */
    public final int join(final Collection<NodeAddress> seeds) {
        final List<SwimEndpoint> endpoints = Arguments.<NodeAddress>copyOf(seeds, "seeds").stream()
                .map(seed -> Endpoints.of(Endpoints.resolve(seed), seed.port()))
                .toList();
        final AtomicInteger answered = new AtomicInteger();
        final AtomicInteger left = new AtomicInteger(endpoints.size());
        final CompletableFuture<Void> end = new CompletableFuture<>();
        if (endpoints.isEmpty()) {
            return 0;
        }
        submit((swim, nowNs) -> {
            for (final SwimEndpoint seed : endpoints) {
                swim.join(seed, nowNs, answer -> {
                    answered.addAndGet(answer.isAccepted() ? 1 : 0);
                    if (!answer.refusal().isEmpty()) {
                        logRefusal(seed, answer.refusal());
                    }
                    if (left.decrementAndGet() == 0) {
                        show();
                        end.complete(null);
                    }
                });
            }
        });
        await(end);
        return answered.get();
    }

    private void logRefusal(final SwimEndpoint seed, final String reason) {
        System.getLogger("io.gossip.memberlist")
                .log(
                        Level.WARNING,
                        PlainText.of("not let in, member=" + name + " seed=" + seed.toText() + ": " + reason));
    }

    /** Has something done by the thread that drives the node, and waits for it, which is short. */
    final void submit(final ObjLongConsumer<SwimNode> command) {
        await(thread.submit((swim, nowNs) -> {
            command.accept(swim, nowNs);
            show();
        }));
    }

    private void await(final CompletableFuture<Void> end) {
        if (thread.isCurrent() && !end.isDone()) {
            throw new LifecycleException("a listener may not wait for the member, member='" + name + "'");
        }
        try {
            end.get();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GossipException("interrupted, member='" + name + "'", e);
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof final GossipException cause) {
                throw cause;
            }
            throw new GossipException("failed, member='" + name + "'", e.getCause());
        }
    }

    /**
     * Uses other keys from now on. To change the key of a cluster, give every member the new key behind the old, then in front of it, then
     * alone; each step on all members before the next.
     *
     * @param keys each of 16, 24 or 32 bytes; the first encrypts, all decrypt
     */
    public final void useKeys(final List<byte[]> keys) {
        final SwimKeyRing ring = MemberlistConfig.keyRing(keys);
        submit((swim, nowNs) -> swim.useKeys(ring));
    }

    /** {@return packets and requests that were dropped, in part at least, by the reason} */
    public final Map<String, Long> dropped() {
        final Map<String, Long> dropped = new TreeMap<>();
        submit((swim, nowNs) -> {
            for (final Verdict verdict : Verdict.values()) {
                if (verdict != Verdict.ACCEPTED) {
                    dropped.put(verdict.label(), swim.received(verdict));
                }
            }
        });
        return dropped;
    }

    /** Says good-bye, waits until the others know, which takes up to two seconds, and closes. */
    public final void leave() {
        submit(SwimNode::leave);
        thread.awaitEnd(Duration.ofSeconds(10));
        close();
    }

    /** Ends without a good-bye: the others will find that it has failed. No effect after {@link #leave}. */
    @Override
    public final void close() {
        thread.stop();
    }
}
