package io.gossip.sim.swarm;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Advances the time of a cluster's past, while its members write and publish at a low rate. */
final class PastWorkload {
    static final int LOAD_VALUE_LENGTH = 10_000;

    private static final StoreKey<Long> NUMBER = StoreKey.int64("past");
    private static final StoreKey<byte[]> BALLAST = StoreKey.bytes("past/ballast");
    private static final int BALLAST_LENGTH = 1_000;
    private static final Topic<Long> TOPIC = Topic.int64("past");
    private static final Duration STEP = Duration.ofMillis(250);
    private static final int STEPS_PER_WRITE = 8;
    private static final int WRITES_PER_EVENT = 4;

    /** Whether every member writes in every step. */
    boolean isBusy;

    private final SwarmRun run;
    private final RandomGenerator random;
    private final PacketCheck packets;
    private final Map<NodeId, ObservedProcess> processes = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long number;

    PastWorkload(final SwarmRun run) {
        this.run = run;
        this.random = run.random("past/writes");
        this.packets = new PacketCheck(run);
        run.members().forEach(this::onStarted);
    }

    private void onStarted(final VirtualNode node) {
        run.links.apply();
        processes.values().removeIf(process -> !process.isRunning());
        final ObservedProcess process =
                new ObservedProcess(node, number, processes.values(), Set.of(), violations::add);
        processes.put(node.id(), process);
        node.messenger().subscribe(TOPIC, process);
        // The process may outlive the past, and later checks expect a marker in every version of its record.
        node.store().updateSelf(ResultCheck.MARKER, 1L);
        node.store().updateSelf(BALLAST, new byte[BALLAST_LENGTH]);
        write(node);
    }

    void write(final VirtualNode node) {
        run.countOperations(1);
        processes.get(node.id()).marker = ++number;
        node.store().updateSelf(NUMBER, number);
    }

    /** Adds values of about this total length to a member's record. */
    void load(final VirtualNode node, final int length) {
        for (int i = 0; i < length / LOAD_VALUE_LENGTH; i++) {
            node.store().updateSelf(StoreKey.bytes("past/load/" + i), new byte[LOAD_VALUE_LENGTH]);
            run.countOperations(1);
        }
        write(node);
    }

    void publish(final VirtualNode node) {
        run.countOperations(1);
        node.messenger().publish(TOPIC, ++number);
        final ObservedProcess publisher = processes.get(node.id());
        processes.values().stream()
                .filter(other -> other != publisher && publisher.seesUp(other))
                .forEach(other -> other.owe(node.id(), number));
    }

    void pass(final Duration time) {
        for (long steps = time.dividedBy(STEP); steps > 0; steps--) {
            step();
        }
    }

    /** Lets time pass until nothing is pending, and returns how long that took. */
    Duration await(final Supplier<Optional<String>> pending, final Duration timeout) {
        Duration waited = Duration.ZERO;
        for (Optional<String> reason = pending.get(); reason.isPresent(); reason = pending.get()) {
            if (waited.compareTo(timeout) >= 0) {
                run.fail(reason.get() + " after " + timeout.toMillis() + " ms");
            }
            step();
            waited = waited.plus(STEP);
        }
        return waited;
    }

    private void step() {
        if (isBusy) {
            run.members().stream().filter(run::isUsable).forEach(this::write);
        }
        if (random.nextInt(STEPS_PER_WRITE) == 0) {
            final VirtualNode node = Draw.oneOf(random, run.members());
            if (run.isUsable(node)) {
                write(node);
                if (random.nextInt(WRITES_PER_EVENT) == 0) {
                    publish(node);
                }
            }
        }
        run.cluster().run(STEP);
        packets.onStep();
        violations.forEach(run::fail);
    }

    /** Describes a running member that does not see another one as up. */
    Optional<String> findMissing() {
        return findPair((reader, owner) -> !reader.seesUp(owner), "%s does not see %s as up");
    }

    /** Describes a write or event of a running member, or an event of its earlier processes, that another one lacks. */
    Optional<String> findUndelivered() {
        return findPair(
                        (reader, owner) ->
                                reader.node.store().value(owner.id(), NUMBER).orElse(0L) != owner.marker,
                        "%s lacks the last write of %s")
                .or(() -> findPair(
                        (reader, owner) -> reader.lacksEventOf(owner.id()),
                        "%s has neither an event of %s nor onMissed"));
    }

    private Optional<String> findPair(
            final BiPredicate<ObservedProcess, ObservedProcess> isWrong, final String format) {
        for (final ObservedProcess reader : processes.values()) {
            for (final ObservedProcess owner : processes.values()) {
                if (reader != owner && reader.isRunning() && owner.isRunning() && isWrong.test(reader, owner)) {
                    return Optional.of(format.formatted(reader.id(), owner.id()));
                }
            }
        }
        return Optional.empty();
    }

    /** Makes a member leave, and waits until it has stopped. */
    void leave(final VirtualNode node) {
        run.note("leave " + node.id());
        run.leaving.add(node.id());
        run.cluster().leave(node.id().value());
        await(
                () -> Optional.of(node.id() + " has not stopped").filter(text -> node.isRunning()),
                Duration.ofSeconds(5));
        run.leaving.remove(node.id());
    }

    /** Starts a new member, or the next process of a stopped one. */
    VirtualNode start(final String id) {
        run.note("start " + id);
        run.retired.remove(NodeId.of(id));
        if (run.members().stream().anyMatch(node -> node.id().value().equals(id))) {
            run.cluster().restart(id);
        } else {
            run.cluster().add(id);
        }
        final VirtualNode node = run.cluster().node(id);
        onStarted(node);
        return node;
    }
}
