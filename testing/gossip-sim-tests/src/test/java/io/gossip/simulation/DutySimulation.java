package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.duties.DutyLock;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Duties under any schedule of crashes, quick restarts, cuts, frozen processes and suspended machines, with clocks that differ: never have two one
 * part at once, terms rise, and in the end each part has somebody.
 */
class DutySimulation {
    private static final Duration DUTY_TIME = Duration.ofSeconds(3);
    private static final String[] VOTERS = {"n0", "n1", "n2"};
    private static final int NODES = 5;
    private static final int PARTS = 20;

    static long[] seeds() {
        return Seeds.dear(2);
    }

    private static DutyLab running(final int nodes, final int parts, final long seed) {
        return running(new DutyLab(nodes, parts, DUTY_TIME, true, seed));
    }

    private static DutyLab running(final DutyLab lab) {
        lab.cluster.nodes().forEach(node -> lab.serve(node.id().value(), VOTERS));
        lab.run(Duration.ofSeconds(8));
        assertEquals(List.of(), lab.free());
        lab.gapsMs.clear();
        return lab;
    }

    /** For how long parts had nobody, in each way to lose a holder. */
    private static void assertGaps(final DutyLab lab, final String way, final long medianMs, final long longestMs) {
        final List<Long> sorted = new ArrayList<>(lab.gapsMs);
        Collections.sort(sorted);
        assertEquals(List.of(), lab.free());
        assertTrue(sorted.get(sorted.size() / 2) <= medianMs, () -> way + ": " + sorted);
        assertTrue(sorted.get(sorted.size() - 1) <= longestMs, () -> way + ": " + sorted);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldGoOnElsewhereWhenAHolderIsKilled(final long seed) {
        final DutyLab lab = running(NODES, PARTS, seed);
        lab.run(Duration.ofMillis(lab.random.nextInt(1_000)));
        lab.crash(lab.holders(0).get(0));
        lab.run(Duration.ofSeconds(6));
        assertGaps(lab, "killed", 3_100, 3_200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldHandOverWhenAllAreRestartedInTurn(final long seed) {
        final DutyLab lab = running(NODES, PARTS, seed);
        for (final VirtualNode node : lab.cluster.nodes()) {
            final String id = node.id().value();
            lab.duties.get(id).close();
            lab.run(Duration.ofMillis(100));
            lab.forget(id);
            lab.cluster.leave(id);
            while (node.isRunning()) {
                lab.run(Duration.ofMillis(10));
            }
            lab.run(Duration.ofSeconds(1));
            lab.cluster.restart(id);
            lab.serve(id, VOTERS);
            while (node.store().selfStatus() != NodeStatus.UP) {
                lab.run(Duration.ofMillis(10));
            }
            lab.run(Duration.ofSeconds(5));
        }
        assertGaps(lab, "handed over", 40, 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldNeverHaveTwoHoldersWhateverHappens(final long seed) {
        new Schedule(seed).play();
    }

    /** A holder that is cut off goes by the duty time of before, while all voters get another one by restarts in turn. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldNeverHaveTwoHoldersWhileTheDutyTimeIsLoweredAndRaised(final long seed) {
        final DutyLab lab = new DutyLab(NODES, 5, Duration.ofSeconds(10), seed % 2 == 0, seed);
        lab.cluster.nodes().forEach(node -> lab.serve(node.id().value(), VOTERS));
        lab.run(Duration.ofSeconds(14));
        for (final int seconds : new int[] {1, 10, 3}) {
            assertEquals(List.of(), lab.free());
            lab.dutyTime = Duration.ofSeconds(seconds);
            lab.cluster.partition(List.of(Set.of(lab.random.nextBoolean() ? "n3" : "n4")));
            for (final String voter : VOTERS) {
                lab.restart(voter, VOTERS);
                lab.run(Duration.ofMillis(10L * lab.random.nextInt(200)));
            }
            lab.run(Duration.ofSeconds(12));
            lab.cluster.heal();
            lab.restart("n3", VOTERS);
            lab.restart("n4", VOTERS);
            lab.run(Duration.ofSeconds(14));
        }
        assertEquals(List.of(), lab.free());
    }

    /**
     * The only voter has no disk, and forgets all while the only member that goes by the duty time of before is cut off. The others tell it, since
     * that member has said so when it had its first lock.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldHearFromOthersHowLongACutOffMemberHasItsLock(final long seed) {
        final DutyLab lab = new DutyLab(NODES, 0, Duration.ofSeconds(10), false, seed);
        lab.cluster.nodes().forEach(node -> lab.serve(node.id().value(), "n0"));
        lab.run(Duration.ofSeconds(12));
        final List<DutyLock> taken = new ArrayList<>();
        lab.take("n3", "mail", Duration.ZERO, taken);
        lab.run(Duration.ofMillis(100));
        taken.remove(0).close();
        lab.dutyTime = Duration.ofSeconds(1);
        for (final String other : List.of("n1", "n2", "n4")) {
            lab.restart(other, "n0");
            lab.run(Duration.ofSeconds(1));
        }
        lab.take("n3", "report", Duration.ZERO, taken);
        lab.run(Duration.ofMillis(100));
        final DutyLock lock = taken.get(0);
        lab.cluster.partition(List.of(Set.of("n3")));
        lab.restart("n0", "n0");
        for (int i = 0; i < 150 && taken.size() == 1; i++) {
            lab.take("n4", "report", Duration.ZERO, taken);
            lab.run(Duration.ofMillis(100));
        }
        assertEquals(2, taken.size());
        assertFalse(lock.holds(), "two have it");
    }

    /**
     * Faults one after the other, the list of voters changed by one name now and then, and the duty time to a longer or shorter one, while
     * members request, cancel and extend locks, shut down gracefully and have slow callbacks.
     */
    private static final class Schedule {
        private static final int STEPS = 60;
        private static final int LOCKS = 3;
        private static final List<String[]> LISTS =
                List.of(VOTERS, new String[] {"n0", "n1", "n2", "n3"}, new String[] {"n1", "n2", "n3"}, new String[] {
                    "n1", "n2", "n3", "n4"
                });

        private static final List<Duration> TIMES = List.of(Duration.ofSeconds(1), DUTY_TIME, Duration.ofSeconds(10));

        private final SeededRandom random;
        private final DutyLab lab;
        private final VirtualCluster cluster;
        /** Place of the present list; members that have it. */
        private int list;

        private final Map<String, Integer> lists = new HashMap<>();
        private final Map<String, Duration> times = new HashMap<>();
        /** The members that are shutting down gracefully. */
        private final Set<String> closed = new HashSet<>();

        Schedule(final long seed) {
            random = new SeededRandom(seed);
            lab = new DutyLab(NODES, 5, DUTY_TIME, random.nextBoolean(), seed);
            cluster = lab.cluster;
        }

        void play() {
            cluster.nodes().forEach(node -> serve(node.id().value()));
            lab.run(Duration.ofSeconds(4));
            for (int i = 0; i < STEPS; i++) {
                step(cluster.node("n" + random.nextInt(NODES)));
                for (int asked = random.nextInt(3); asked > 0; asked--) {
                    final VirtualNode node = cluster.node("n" + random.nextInt(NODES));
                    if (node.isLive()) {
                        lab.lock(node.id().value(), random.nextInt(LOCKS));
                    }
                }
                lab.run(Duration.ofMillis(10L * random.nextInt(1, 100)));
            }
            cluster.heal();
            lab.callbackDelays.clear();
            cluster.nodes().forEach(this::mend);
            while (restartOneWithout(lab.dutyTime, times)) {
                lab.run(Duration.ofSeconds(1));
            }
            lab.run(Duration.ofSeconds(3));
            for (int i = 0; i < 17 && !lab.free().isEmpty(); i++) {
                lab.run(Duration.ofSeconds(1));
            }
            assertEquals(
                    List.of(),
                    lab.free(),
                    () -> "free in the end, " + cluster.node("n0").store().view());
        }

        private void serve(final String id) {
            closed.remove(id);
            lists.put(id, list);
            times.put(id, lab.dutyTime);
            lab.serve(id, LISTS.get(list));
        }

        private void restart(final String id) {
            cluster.restart(id);
            serve(id);
        }

        private void step(final VirtualNode node) {
            final String id = node.id().value();
            switch (random.nextInt(16)) {
                case 0, 1 -> {
                    if (node.isLive()) {
                        lab.crash(id);
                    } else {
                        mend(node);
                    }
                }
                case 2, 3 -> {
                    if (node.isLive()) {
                        lab.crash(id);
                        lab.run(Duration.ofMillis(50));
                        restart(id);
                    }
                }
                case 4 -> {
                    if (node.isLive() && random.nextBoolean()) {
                        cluster.pause(id);
                    } else if (node.isLive()) {
                        cluster.suspend(id);
                    } else {
                        mend(node);
                    }
                }
                case 5 -> cluster.partition(List.of(Set.of(id)));
                case 6 -> {
                    final String other = "n" + random.nextInt(NODES);
                    if (!other.equals(id)) {
                        cluster.cut(id, other);
                    }
                }
                case 7, 8 -> cluster.heal();
                case 9 -> changeVoters();
                case 10, 11 -> changeTime();
                case 12 -> {
                    if (node.isLive()) {
                        closed.add(id);
                        lab.duties.get(id).close();
                    }
                }
                case 13, 14 -> lab.callbackDelays.put(id, Duration.ofMillis(random.nextInt(3) * 2_500L));
                default -> mend(node);
            }
        }

        /** All members get the next list by a restart, one after the other. Only then may the list change again. */
        private void changeVoters() {
            if (lists.values().stream().allMatch(known -> known == list)) {
                list = (list + 1) % LISTS.size();
                // From the last to the first is more than one name.
                list = list == 0 ? LISTS.size() - 1 : list;
            }
            restartOneWithout(list, lists);
        }

        /** The same with the duty time: while some have the new one, others go by that of before. */
        private void changeTime() {
            if (!restartOneWithout(lab.dutyTime, times)) {
                lab.dutyTime = TIMES.get(random.nextInt(TIMES.size()));
            }
        }

        /** @return whether there was a member that has another setting than this one */
        private <T> boolean restartOneWithout(final T setting, final Map<String, T> settings) {
            for (final VirtualNode node : cluster.nodes()) {
                final String id = node.id().value();
                if (!settings.get(id).equals(setting)) {
                    if (node.isRunning()) {
                        lab.crash(id);
                    }
                    restart(id);
                    return true;
                }
            }
            return false;
        }

        private void mend(final VirtualNode node) {
            final String id = node.id().value();
            if (node.isRunning() && closed.contains(id)) {
                lab.crash(id);
            }
            if (!node.isRunning()) {
                restart(id);
            } else if (node.isPaused() && node.clock().isSuspended()) {
                cluster.wake(id);
            } else if (node.isPaused()) {
                cluster.resume(id);
            }
        }
    }

    /**
     * The member dies right after the job, and all voters restart in turn meanwhile, without a disk and each cut off for longer than it would
     * wait: none of them forgets that the lock rests.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldRefuseALockUntilItsRestIsOver(final long seed) {
        final DutyLab lab = running(new DutyLab(NODES, 1, DUTY_TIME, false, seed));
        final Duration atLeast = Duration.ofSeconds(40);
        final List<DutyLock> taken = new ArrayList<>();
        lab.take("n3", "nightly", atLeast, taken);
        lab.run(Duration.ofMillis(100));
        assertEquals(1, taken.size());
        lab.crash("n3");
        final Duration end = lab.cluster.elapsed().plus(atLeast);
        for (final String voter : VOTERS) {
            lab.run(Duration.ofSeconds(1));
            lab.crash(voter);
            lab.cluster.partition(List.of(Set.of(voter)));
            lab.cluster.restart(voter);
            lab.serve(voter, VOTERS);
            lab.run(Duration.ofSeconds(4));
            lab.cluster.heal();
            lab.run(Duration.ofSeconds(4));
        }
        while (lab.cluster.elapsed().compareTo(end.minusSeconds(1)) < 0) {
            lab.take("n4", "nightly", Duration.ZERO, taken);
            lab.run(Duration.ofMillis(200));
        }
        assertEquals(1, taken.size());
        lab.run(Duration.ofSeconds(2));
        lab.take("n4", "nightly", Duration.ZERO, taken);
        lab.run(Duration.ofSeconds(1));
        assertEquals(2, taken.size());
    }

    /** No term is confirmed before one above it is on disk. */
    @Test
    @Tag("long")
    void shouldBeginWhenTheDisksOfVotersWorkAgain() {
        final DutyLab lab = new DutyLab(NODES, 1, DUTY_TIME, true, 1);
        lab.isDiskFull = true;
        lab.cluster.nodes().forEach(node -> lab.serve(node.id().value(), VOTERS));
        lab.run(Duration.ofSeconds(10));
        assertEquals(List.of(0), lab.free());
        lab.isDiskFull = false;
        lab.run(Duration.ofSeconds(2));
        assertEquals(List.of(), lab.free());
    }

    @Test
    void shouldConfirmAReservationOnlyAfterTheDiskHasWrittenIt() {
        final DutyLab lab = running(NODES, 1, 1);
        lab.diskTime = Duration.ofMillis(800);
        final List<DutyLock> taken = new ArrayList<>();
        lab.take("n3", "job", Duration.ofHours(1), taken);
        lab.run(Duration.ofMillis(700));
        assertEquals(0, taken.size());
        lab.run(Duration.ofMillis(500));
        assertEquals(1, taken.size());
    }

    /** However much a voter has to remember meanwhile. */
    @Test
    @Tag("long")
    void shouldAskDisksThatAreFullAboutOnceASecond() {
        final DutyLab lab = running(NODES, 1, 1);
        lab.isDiskFull = true;
        final List<DutyLock> taken = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            lab.take("n3", "job" + i, Duration.ofHours(1), taken);
            lab.run(Duration.ofMillis(200));
        }
        assertTrue(taken.size() > 40, () -> "taken=" + taken.size());
        lab.writes = 0;
        lab.run(Duration.ofSeconds(10));
        assertTrue(lab.writes < 60, () -> "writes=" + lab.writes);
    }

    @Test
    void shouldShowWhoHasALockForAWhile() {
        final DutyLab lab = running(NODES, 1, 1);
        final List<DutyLock> taken = new ArrayList<>();
        lab.take("n3", "report", Duration.ZERO, taken);
        lab.run(Duration.ofMillis(1_500));
        assertEquals(Optional.of(NodeId.of("n3")), lab.duties.get("n1").holder("report"));
        taken.get(0).close();
        lab.run(Duration.ofMillis(500));
        assertEquals(Optional.empty(), lab.duties.get("n1").holder("report"));
    }

    /** Bytes a second that all members send while one of them, which is no voter, has so many parts. */
    private static long bytesWith(final int parts) {
        final DutyLab lab = new DutyLab(4, parts, DUTY_TIME, false, 1);
        if (parts > 0) {
            lab.serve("n3", VOTERS);
            Stream.of(VOTERS).forEach(voter -> lab.vote(voter, VOTERS));
        }
        lab.run(Duration.ofSeconds(10));
        assertEquals(List.of(), lab.free());
        final long before = lab.bytes();
        // Over a single minute, the idle traffic alone varies by 100 bytes a second.
        lab.cluster.run(Duration.ofMinutes(10));
        assertEquals(List.of(), lab.free());
        return (lab.bytes() - before) / 600;
    }

    @Test
    @Tag("long")
    void shouldSendAsLittleForFiveHundredPartsAsForOne() {
        final long idle = bytesWith(0);
        final long one = bytesWith(1) - idle;
        final long many = bytesWith(500) - idle;
        assertTrue(one <= 750, () -> "bytes=" + one);
        assertTrue(many <= 750, () -> "bytes=" + many);
    }

    @Test
    @Tag("long")
    void shouldDivideManyPartsAndMoveNothingWithoutNeed() {
        final int members = 12;
        final int parts = 400;
        final DutyLab lab = running(members, parts, 1);
        final int share = (parts + members - 1) / members;
        lab.cluster.nodes().forEach(node -> assertTrue(lab.count(node.id().value()) <= share, node::toString));
        final int before = lab.moves;
        lab.run(Duration.ofSeconds(5));
        assertEquals(before, lab.moves, "all are up, and nothing moves");
        final int lost = lab.count("n7");
        lab.crash("n7");
        lab.run(Duration.ofSeconds(6));
        assertEquals(List.of(), lab.free());
        assertEquals(before + lost, lab.moves, "only what the dead one had");
    }
}
