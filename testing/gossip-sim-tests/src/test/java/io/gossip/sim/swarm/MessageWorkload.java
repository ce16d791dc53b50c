package io.gossip.sim.swarm;

import io.gossip.BackPressureException;
import io.gossip.NoAnswerException;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Sends requests, one-way messages and events. During the faults their volume exceeds the windows, queues, caches and blocks of numbers
 * of the messenger, and members restart as with a durable directory. The load then stays within the limits, and in
 * {@link Phase#PROGRESS} nothing may fail or be missed among the repaired members.
 */
public final class MessageWorkload implements Workload {
    private static final Question<String, String> WORK = Question.utf8("work");
    private static final Topic<Long> NOTE = Topic.int64("note");
    private static final Topic<Long> EVENT = Topic.int64("event");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The steady load uses two fifths of the default {@code bytesPerSecond}. The acknowledgements of events need some, too. */
    private static final int BYTES_PER_STEP = 2_000;

    private static final int OVERHEAD = 300;

    /** One-way messages use up a block of sequence numbers in fewer steps than this. */
    private static final int FLOOD_STEPS = 50;

    private final SwarmRun run;
    private final RandomGenerator random;
    private final VirtualNode server;
    private final int requestLength;
    private final int answerLength;
    private final int handlerMillis;
    private final int burstSize;
    private final int eventsPerStep;

    /** A descheduled member reads few packets a second, so such a run has no steady requests. */
    private final boolean isDescheduling;

    private final BitSet delivered = new BitSet();
    private final BitSet neverRun = new BitSet();
    private final BitSet awaited = new BitSet();
    private final Map<NodeId, Long> lastEvents = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private Optional<BusyHost> busyHost = Optional.empty();
    private int nextId;
    private int faultSteps;
    private int allowance;
    private long published;
    private long firstCheckedEvent = Long.MAX_VALUE;

    public MessageWorkload(final SwarmRun run) {
        this.run = run;
        random = run.random("messages");
        server = run.cluster().node("n0");
        requestLength = Draw.oneOf(random, 10, 1_000, 1_000, 4_000, 20_000);
        answerLength = Draw.oneOf(random, 10, 10, 1_000, 4_000, 20_000);
        handlerMillis = Draw.oneOf(random, 0, 1, 30, 300);
        burstSize = Draw.oneOf(random, 100, 600, 5_000);
        isDescheduling = random.nextInt(4) == 0;
        eventsPerStep = isDescheduling ? 70 : Draw.oneOf(random, 0, 1);
        run.note("requestLength=" + requestLength + " answerLength=" + answerLength + " handlerMillis=" + handlerMillis
                + " burstSize=" + burstSize + " eventsPerStep=" + eventsPerStep + " isDescheduling=" + isDescheduling);
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        node.messenger().answer(WORK, request -> {
            final int id = idOf(request.value());
            onDelivered(id);
            node.runAfter(Duration.ofMillis(handlerMillis), () -> request.answer(text(id, answerLength)));
        });
        node.messenger().subscribe(NOTE, note -> {
            onDelivered(note.value().intValue());
            awaited.clear(note.value().intValue());
        });
        lastEvents.put(node.id(), 0L);
        node.messenger().subscribe(EVENT, event -> onEvent(node, event.value()));
    }

    private void onDelivered(final int id) {
        check(!delivered.get(id), "was delivered twice", id);
        check(!neverRun.get(id), "ran after mayHaveRun() was false", id);
        delivered.set(id);
    }

    private void onEvent(final VirtualNode node, final long number) {
        final long previous = lastEvents.put(node.id(), number);
        if (number > firstCheckedEvent
                && number != previous + 1
                && run.phase() != Phase.HEALED
                && run.repaired().contains(node)) {
            violations.add(node.id() + " received event " + number + " after " + previous);
        }
    }

    /** The node would catch an error that a callback throws. */
    private void check(final boolean holds, final String violation, final int id) {
        if (!holds) {
            violations.add("message " + id + " " + violation);
        }
    }

    @Override
    public void onPhase(final Phase phase) {
        if (phase == Phase.PROGRESS) {
            firstCheckedEvent = published + 1;
        }
        busyHost.ifPresent(BusyHost::end);
        busyHost = Optional.empty();
        if (isDescheduling && phase == Phase.PROGRESS) {
            final Duration pause = Duration.ofMillis(Draw.oneOf(random, 2, 15));
            busyHost = Optional.of(new BusyHost(run.cluster(), run.repaired().get(1), pause));
        }
    }

    @Override
    public void onStep() {
        violations.forEach(run::fail);
        busyHost.ifPresent(BusyHost::onStep);
        if (!run.phase().isActive() || run.isMeasuringDetection) {
            return;
        }
        final List<VirtualNode> members = run.phase() == Phase.FAULTS ? run.members() : run.repaired();
        final VirtualNode client = members.get(1 + random.nextInt(Math.min(2, members.size() - 1)));
        if (run.phase() == Phase.FAULTS) {
            overload(members.get(1));
        }
        if (run.isUsable(client) && (!isDescheduling || run.phase() == Phase.FAULTS)) {
            for (allowance += BYTES_PER_STEP;
                    allowance > 0;
                    allowance -= OVERHEAD + Math.max(requestLength, answerLength)) {
                ask(client, requestLength);
                tell(client);
            }
        }
        if (run.isUsable(server)) {
            publish();
        }
    }

    private void overload(final VirtualNode client) {
        final int step = faultSteps++ % 500;
        if (!run.isUsable(client)) {
            return;
        }
        if (step < FLOOD_STEPS) {
            for (int i = 0; i < 1_000; i++) {
                tell(client);
            }
        } else if (step == 2 * FLOOD_STEPS) {
            run.note("restart " + client.id() + " in its next generation");
            run.cluster().crash(client.id().value());
            run.cluster().restartInNextGeneration(client.id().value());
            run.onNodeStarted.accept(client);
        } else if (step == 4 * FLOOD_STEPS) {
            run.note(client.id() + " sends a burst");
            for (int i = 0; i < burstSize; i++) {
                ask(client, i % 100 == 0 ? requestLength : 10);
            }
        }
    }

    private int newId() {
        // The backlog of the last burst may last for one timeout.
        awaited.set(
                nextId,
                run.phase() == Phase.PROGRESS
                        && run.timeInPhase().compareTo(run.streamRecoveryTime.plusSeconds(2)) > 0);
        return nextId++;
    }

    private void tell(final VirtualNode client) {
        client.messenger().tell(server.id(), NOTE, (long) newId());
    }

    private void ask(final VirtualNode client, final int length) {
        final int id = newId();
        final var _ = client.messenger()
                .ask(server.id(), WORK, text(id, length), TIMEOUT)
                .whenComplete((answer, failure) -> {
                    if (failure == null) {
                        check(idOf(answer) == id, "got the answer to another request", id);
                    } else if (awaited.get(id)) {
                        check(false, "of " + client.id() + " failed: " + failure, id);
                    } else if (failure instanceof NoAnswerException typed
                            && !typed.reason().mayHaveRun()) {
                        check(!delivered.get(id), "ran although mayHaveRun() is false", id);
                        neverRun.set(id);
                    }
                    awaited.clear(id);
                });
    }

    private void publish() {
        try {
            for (int i = 0; i < eventsPerStep; i++) {
                server.messenger().publish(EVENT, published + 1);
                published++;
            }
        } catch (final BackPressureException e) {
            // The next step continues with the same number.
        }
    }

    private static String text(final int id, final int length) {
        return id + " " + "x".repeat(length);
    }

    private static int idOf(final String text) {
        return Integer.parseInt(text.substring(0, text.indexOf(' ')));
    }

    @Override
    public Optional<String> pending() {
        violations.forEach(run::fail);
        if (!awaited.isEmpty()) {
            return Optional.of(awaited.cardinality() + " requests and one-way messages are missing");
        }
        return run.repaired().stream()
                .filter(node -> run.phase() == Phase.DRAIN
                        && published >= firstCheckedEvent
                        && lastEvents.get(node.id()) != published)
                .findFirst()
                .map(node -> node.id() + " has not received event " + published);
    }
}
