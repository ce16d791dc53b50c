package io.gossip.sim.swarm;

import io.gossip.ClusterView;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.name.ZoneRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Advances the time during {@link Incidents}. The nodes that no fault has touched make calls to each other at a low rate, which must succeed. */
final class IncidentWorkload {
    static final StoreKey<Long> NUMBER = StoreKey.int64("incident");

    private static final Question<String, String> ECHO = Question.utf8("incident");
    private static final int STEPS_PER_PROBE = 5;
    private static final int STEPS_PER_CALL = 10;
    private static final int PING_ATTEMPTS = 3;

    /** Covers the detection of a failure, for which a spread waits. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private record Call(String name, VirtualNode caller, VirtualNode target, CompletableFuture<Boolean> isCorrect) {}

    final QuorumCheck quorum;

    private final SwarmRun run;
    private final RandomGenerator random;
    private final Duration step;
    private final List<Call> calls = new ArrayList<>();
    private final Map<VirtualNode, Long> written = new LinkedHashMap<>();
    private long number;

    IncidentWorkload(final SwarmRun run) {
        this.run = run;
        this.random = run.random("incidents/calls");
        this.quorum = new QuorumCheck(run);
        this.step = run.timing.intervals().probeInterval().dividedBy(STEPS_PER_PROBE);
    }

    /** Adds the onlookers to a new cluster, and starts the application on all nodes. */
    void start() {
        run.deployment.onlookers.forEach(run.cluster()::add);
        run.links.apply();
        run.members().forEach(this::onStarted);
        run.enter(Phase.HEALED, activeMembers());
    }

    List<VirtualNode> activeMembers() {
        return run.members().stream()
                .filter(node -> run.deployment.isActive(node.id()))
                .toList();
    }

    /** Activates all failure domains. */
    void activateAll() {
        run.deployment.deactivate(QuorumSettings.STANDBY, run.members());
        run.enter(Phase.HEALED, run.members());
    }

    void onStarted(final VirtualNode node) {
        quorum.onNodeStarted(node);
        if (!node.isOnlooker()) {
            node.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
            // The process may outlive the incidents, and later checks expect a marker in every version of its record.
            node.store().updateSelf(ResultCheck.MARKER, 1L);
            if (run.deployment.sites.hasZones()) {
                node.store().updateSelf(ZoneRecord.KEY, "region-" + run.deployment.sites.regionOf(node));
            }
            write(node);
        }
    }

    /** Writes a new number, and returns it. */
    long write(final VirtualNode node) {
        written.put(node, ++number);
        node.store().updateSelf(NUMBER, number);
        return number;
    }

    /** Lets time pass while the nodes make calls. */
    void pass(final Duration time) {
        for (long steps = Math.max(1, time.dividedBy(step)); steps > 0; steps--) {
            if (random.nextInt(STEPS_PER_CALL) == 0) {
                call(Draw.oneOf(random, run.members()), Draw.oneOf(random, run.members()));
            }
            step();
        }
    }

    /** Lets time pass without new calls until nothing is pending. */
    void await(final Supplier<Optional<String>> pending, final Duration timeout) {
        final Duration deadline = run.cluster().elapsed().plus(timeout);
        for (Optional<String> reason = pending.get(); reason.isPresent(); reason = pending.get()) {
            if (run.cluster().elapsed().compareTo(deadline) >= 0) {
                run.fail(reason.get() + " after " + timeout.toMillis() + " ms");
            }
            step();
        }
    }

    private void step() {
        run.cluster().run(step);
        quorum.onStep();
        calls.removeIf(call -> !isUntouched(call.caller) || !isUntouched(call.target) || isAnswered(call));
    }

    private boolean isAnswered(final Call call) {
        call.isCorrect
                .handle((isCorrect, failure) -> failure != null
                        ? Optional.of("has failed: " + failure)
                        : Optional.of("has a wrong result").filter(text -> !isCorrect))
                .getNow(Optional.empty())
                .ifPresent(text ->
                        run.fail(call.name + " from " + call.caller.id() + " to " + call.target.id() + " " + text));
        return call.isCorrect.isDone();
    }

    private boolean isUntouched(final VirtualNode node) {
        return run.untouched.contains(node.id());
    }

    private void call(final VirtualNode caller, final VirtualNode target) {
        if (caller.equals(target) || !isUntouched(caller)) {
            return;
        }
        final NodeId leaver = caller.gossiper().externalNodeLeave(target.id());
        if (quorum.isMajorityUntouched() && !leaver.equals(target.id())) {
            run.fail("externalNodeLeave tells " + caller.id() + " to leave, although it reaches a majority");
        }
        final long minRoundTripMillis = 2L * run.links.latencyMillis(caller, target);
        // With keys, a handshake may come first. The margin covers jitter.
        final long maxMillis = minRoundTripMillis * (run.settings.isEncrypted() ? 2 : 1) * 6 / 5;
        if (maxMillis < PING_ATTEMPTS * run.timing.intervals().probeTimeout().toMillis()) {
            calls.add(new Call(
                    "a ping",
                    caller,
                    target,
                    caller.gossiper()
                            .pingAsync(target.id(), target.address())
                            .thenApply(time -> time.toMillis() >= minRoundTripMillis)));
        }
        if (run.deployment.isShown(caller.id()) && run.deployment.isShown(target.id())) {
            final String text = Long.toString(write(caller));
            calls.add(new Call(
                    "a request",
                    caller,
                    target,
                    caller.messenger()
                            .ask(target.id(), ECHO, text, run.timing.ofRounds(CALL_TIMEOUT))
                            .thenApply(text::equals)));
        }
    }

    /** Checks that a write spreads although the touched nodes are dead. That requires a majority of all nodes. */
    void spread() {
        if (2 * run.untouched.size()
                        > Math.max(run.quorum.expectedMembers(), run.members().size())
                && quorum.isMajorityUntouched()) {
            run.members().stream()
                    .filter(node -> isUntouched(node) && !node.isOnlooker())
                    .limit(5)
                    .forEach(writer -> {
                        write(writer);
                        calls.add(new Call(
                                "a spread",
                                writer,
                                writer,
                                writer.messenger().spread(quorum.groupTimeout()).reached(1)));
                    });
            await(this::findOpenCall, quorum.groupTimeout().multipliedBy(2));
        }
    }

    Optional<String> findOpenCall() {
        return calls.stream().findFirst().map(call -> call.name + " from " + call.caller.id() + " has not ended");
    }

    /** Describes a member that the reader does not show as up and unsuspected at its address, or whose last write it lacks. */
    Optional<String> findMissing(final VirtualNode reader) {
        final ClusterView view = reader.store().view();
        for (final Map.Entry<VirtualNode, Long> last : written.entrySet()) {
            final VirtualNode owner = last.getKey();
            if (owner.equals(reader) || !run.deployment.isShown(owner.id()) || !run.deployment.isActive(owner.id())) {
                continue;
            }
            if (!MembershipCheck.isUp(view, owner)
                    || view.members().get(owner.id()).suspected()) {
                return Optional.of(reader.id() + " shows " + owner + " as "
                        + view.members().get(owner.id()));
            }
            if (!reader.store().value(owner.id(), NUMBER).equals(Optional.of(last.getValue()))) {
                return Optional.of(reader.id() + " lacks the last write of " + owner.id());
            }
        }
        return Optional.empty();
    }
}
