package io.gossip.core.shell.lifecycle;

import io.gossip.AgentMode;
import io.gossip.GossipEvent;
import io.gossip.GossipException;
import io.gossip.GossipListener;
import io.gossip.GossipStartConfiguration;
import io.gossip.GossiperConfiguration;
import io.gossip.JoinResult;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.core.node.Gate;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.events.EventDispatch;
import io.gossip.core.shell.monitoring.AsyncNodeLog;
import io.gossip.core.shell.monitoring.CountedFailures;
import io.gossip.core.shell.monitoring.Monitor;
import io.gossip.core.shell.monitoring.ReportedHealth;
import io.gossip.core.shell.monitoring.TransportProblems;
import io.gossip.core.shell.seeds.SeedFeed;
import io.gossip.core.shell.storage.Foundation;
import io.gossip.core.shell.storage.JournalAgent;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.core.shell.transport.AdvertisedAddress;
import io.gossip.core.shell.transport.TransportGate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.agrona.concurrent.IdleStrategy;

/** Makes runs of one node: opens the transport, wires node, agent and driver. One thread at a time. */
public final class RunOpener implements NodeAgent.Effects, GossipListener {
    private final GossiperConfiguration configuration;
    private final Surroundings surroundings;
    private final NodeMemory memory;
    private final Optional<JournalAgent> journal;
    private final Monitor monitor;
    private final ReportedHealth health;
    private final EventDispatch events;
    private final AsyncNodeLog log;
    private final CountedFailures failures;
    private final TransportOpener transports;
    private final AdvertisedAddress address;
    private final SeedFeed seeds;
    private final Optional<IdleStrategy> idleStrategy;

    public RunOpener(
            final GossiperConfiguration configuration,
            final Surroundings surroundings,
            final Foundation foundation,
            final TransportOpener transports,
            final AdvertisedAddress address,
            final SeedFeed seeds,
            final Monitor monitor,
            final ReportedHealth health,
            final EventDispatch events,
            final AsyncNodeLog log,
            final CountedFailures failures,
            final Optional<IdleStrategy> idleStrategy) {
        this.configuration = configuration;
        this.surroundings = surroundings;
        this.memory = foundation.memory();
        this.journal = foundation.journal();
        this.transports = transports;
        this.address = address;
        this.seeds = seeds;
        this.monitor = monitor;
        this.health = health;
        this.events = events;
        this.log = log;
        this.failures = failures;
        this.idleStrategy = idleStrategy;
    }

    /**
     * @param start whom to contact, and perhaps a declaration
     * @param asked addresses the result is about
     * @param result completed by the run
     * @return a run that does not move yet
     * @throws GossipException when there is no such transport, or it cannot be opened; nothing stays open
     */
    public Run open(
            final GossipStartConfiguration start,
            final List<NodeAddress> asked,
            final CompletableFuture<JoinResult> result) {
        final TransportGate gate =
                new TransportGate(transports, configuration.advertise().orElse(configuration.bind()));
        try {
            seeds.begin();
            address.asked(asked);
            if (memory.declarations().wouldTakePart(start)) {
                // Before anything is declared: a start that fails changes nothing.
                openOrPutOff(gate);
            }
            return wire(gate, start, asked, result);
        } catch (final RuntimeException | Error e) {
            gate.close();
            log.forget();
            throw e;
        }
    }

    private void openOrPutOff(final TransportGate gate) {
        try {
            gate.take(transports.open());
        } catch (final AdvertisedAddress.NotYetException e) {
            if (!seeds.hasSources()) {
                throw e;
            }
            // The first node of all, or a name service that starts later than it.
            gate.putOff();
        }
    }

    private Run wire(
            final TransportGate transport,
            final GossipStartConfiguration start,
            final List<NodeAddress> asked,
            final CompletableFuture<JoinResult> result) {
        final RandomGenerator random = surroundings.randomness().get();
        if (memory.hasRun()) {
            memory.relive(nextCounter(), random);
        }
        final Doorbell doorbell = new Doorbell(transport);
        final GossipNode node = GossipNode.create(memory, (Gate) transport, random, this, doorbell);
        memory.declarations().declare(start, transport.localAddress());
        final long nowNs = surroundings.monotonicClock().nanoTime();
        final Set<NodeAddress> contacts = new LinkedHashSet<>(start.seeds());
        contacts.addAll(journaledPeers());
        seeds.listener(doorbell);
        log.onStart();
        node.start(nowNs, List.copyOf(contacts));
        final NodeAgent agent = new NodeAgent(node, transport, surroundings, doorbell, failures, this);
        if (idleStrategy.isPresent()) {
            agent.pollWith(idleStrategy.get());
        }
        if (seeds.hasSources()) {
            agent.add(seeds);
        }
        agent.add(address.watch(transport, memory, log, nowNs));
        agent.add(new TransportProblems(transport, health));
        agent.watch(new JoinWatch(
                asked, Optional.of(seeds), nowNs + configuration.joinTime().toNanos(), result));
        final boolean isOwnThread = configuration.agentMode() == AgentMode.OWN_THREAD;
        return new Run(transport, new Driver(memory.store().nodeId(), agent, isOwnThread));
    }

    /** @return whom the node knew when it last wrote that to disk */
    public List<NodeAddress> journaledPeers() {
        return journal.isPresent() ? journal.get().peers() : List.of();
    }

    private long nextCounter() {
        return journal.isPresent() ? journal.get().reserveNext() : surroundings.generationCounterNow();
    }

    @Override
    public void onEvent(final GossipEvent event) {
        events.onEvent(event);
        log.onEvent(event);
        if (journal.isPresent()) {
            journal.get().onMembersChanged();
        }
    }

    @Override
    public void onCycle(final long nowNs) {
        monitor.onCycle(nowNs);
        log.onCycle(nowNs);
    }

    @Override
    public void onProgress() {
        events.progress().onProgress();
    }

    /** A stop without good-bye, too, is a change of status. */
    @Override
    public void onEnd() {
        final NodeStatus before = memory.onStopped();
        if (before == NodeStatus.DOWN) {
            events.progress().wakeWaiters();
        } else {
            events.onEvent(new GossipEvent.SelfStatusChanged(memory.store().nodeId(), before, NodeStatus.DOWN));
        }
        TransportProblems.clear(health);
        monitor.onEnd();
        log.onEnd();
    }
}
