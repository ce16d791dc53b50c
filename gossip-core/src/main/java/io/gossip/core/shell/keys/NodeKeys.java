package io.gossip.core.shell.keys;

import io.gossip.GossipException;
import io.gossip.GossipKeys;
import io.gossip.GossiperConfiguration;
import io.gossip.KeyUse;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.seal.KeyFile;
import io.gossip.core.seal.KeyList;
import io.gossip.core.seal.KeyRing;
import io.gossip.core.seal.KeySet;
import io.gossip.core.seal.KeySupply;
import io.gossip.core.seal.SealSettings;
import io.gossip.core.seal.SealedTransport;
import io.gossip.core.seal.StrangeKeys;
import io.gossip.core.shell.lifecycle.Lifecycle;
import io.gossip.core.shell.lifecycle.Run;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.core.shell.transport.LayeredProvider;
import io.gossip.spi.Arguments;
import io.gossip.spi.NodeAccess;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportProvider;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/** The keys of one node over all its runs, from its program or from a file, and what they are put to use by. */
public final class NodeKeys implements GossipKeys {
    /** Longer than it takes until the files of all nodes have changed, where a platform hands them out. */
    private static final long GRACE_NS = TimeUnit.MINUTES.toNanos(10);

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private final GossiperConfiguration configuration;
    private final Surroundings surroundings;
    private final NodeMemory memory;
    private final Lifecycle lifecycle;
    private final Optional<KeyFileWatch> file;
    /** Handed over by any thread, for the one that seals. */
    private final AtomicReference<KeySet> given = new AtomicReference<>();

    private final KeyRing ring;
    private final StrangeKeys strange;
    private volatile SealedTransport present;

    /** What there is to begin with, read before anything else is opened. */
    public record First(Optional<KeyFile> file, KeyList list, KeySet ciphers) {
        /** @throws GossipException when there is no key, a line is wrong, or this JVM's ciphers are no good */
        public static First of(final NodeAccess access) {
            final Optional<KeyFile> file = KeyFile.of(access);
            final KeyList list = file.isPresent() ? file.get().read() : KeyList.parse(String.join("\n", access.keys()));
            return new First(file, list, KeySet.checked(list));
        }
    }

    /** @param threads may be made to wait */
    public NodeKeys(
            final First first,
            final GossiperConfiguration configuration,
            final Surroundings surroundings,
            final NodeMemory memory,
            final Lifecycle lifecycle,
            final Executor threads) {
        this.configuration = configuration;
        this.surroundings = surroundings;
        this.memory = memory;
        this.lifecycle = lifecycle;
        this.strange = new StrangeKeys(memory.openFindings());
        this.file = first.file().map(read -> new KeyFileWatch(read, first.list(), memory, threads));
        final KeySupply supply = file.isPresent() ? file.get() : nowNs -> given.getAndSet(null);
        this.ring = new KeyRing(first.ciphers(), supply, GRACE_NS);
    }

    /** @return the keys of a node, which may have none: then nothing is loaded of what they need */
    public static GossipKeys of(final Optional<NodeKeys> keys, final NodeId node, final Lifecycle lifecycle) {
        return keys.isPresent() ? keys.get() : new None(node, lifecycle);
    }

    /** @return the same, with all that passes its transports sealed */
    public TransportProvider sealing(final TransportProvider provider) {
        return new LayeredProvider(provider, this::seal);
    }

    private Transport seal(final Transport opened) {
        // A generator of its own for each number: its state must not come from a memory that was copied.
        final LongSupplier entropy = () -> surroundings.randomness().get().nextLong();
        present = new SealedTransport(
                opened,
                ring,
                SealSettings.of(configuration.node()),
                surroundings.monotonicClock(),
                entropy,
                memory.counters(),
                strange);
        return present;
    }

    /** @return the same, which tell the transport of suspensions, too */
    public Surroundings watched() {
        return new Surroundings(
                surroundings.monotonicClock(), surroundings.wallClock(), this::suspendedNs, surroundings.randomness());
    }

    private long suspendedNs(final long nowNs) {
        final long spanNs = surroundings.suspensions().spanNs(nowNs);
        final SealedTransport sealed = present;
        if (spanNs > 0 && sealed != null) {
            sealed.onSuspended(spanNs);
        } else if (sealed != null && surroundings.suspensions().hasLeapt()) {
            sealed.onLeap();
        }
        return spanNs;
    }

    @Override
    public void replace(final String... lines) {
        final KeyList list = KeyList.parse(String.join("\n", Arguments.notNull(lines, "keys")));
        if (file.isPresent()) {
            throw new GossipException(
                    "the keys of this node come from a file: change that, keyFile=" + file.get().file);
        }
        given.set(KeySet.checked(list));
    }

    @Override
    public List<KeyUse> uses() {
        final Run run = lifecycle.running();
        run.driver().checkMayWait();
        return run.answerOf(
                run.ask((node, nowNs) -> usesNow()),
                PATIENCE_NS,
                "nodeId=" + memory.store().nodeId());
    }

    private List<KeyUse> usesNow() {
        final SealedTransport sealed = present;
        return sealed == null ? List.of() : sealed.keyUses(memory.store().nodeId(), others());
    }

    private Map<NodeId, NodeAddress> others() {
        final Map<NodeId, NodeAddress> others = new HashMap<>();
        memory.view().members().values().stream()
                .filter(member -> member.status() == NodeStatus.UP)
                .filter(member -> !member.id().equals(memory.store().nodeId()))
                .forEach(member -> member.address().ifPresent(address -> others.put(member.id(), address)));
        return others;
    }

    /** Those of a node that has none: nothing of what ciphers need is loaded. */
    record None(NodeId node, Lifecycle lifecycle) implements GossipKeys {
        @Override
        public void replace(final String... lines) {
            throw new GossipException(
                    "this node was built without keys: give it some by keys(…) or keyFile(…), nodeId=" + node);
        }

        @Override
        public List<KeyUse> uses() {
            lifecycle.running();
            return List.of();
        }
    }
}
