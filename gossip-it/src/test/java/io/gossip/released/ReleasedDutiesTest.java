package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeHealth;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.it.LongTests;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.time.SeededRandom;
import io.gossip.spi.Lane;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters and holders of the releases with gossip-duties, in one virtual cluster with those of the present build. */
@Tag("long")
class ReleasedDutiesTest {
    private static final List<String> VOTERS = List.of("n0", "n1", "n2");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int SHARDS = 8;

    private final Map<String, LeaseApplication> members = new TreeMap<>();
    private final Queue<ReleasedCore> released = new ArrayDeque<>();
    private VirtualCluster cluster;

    static Stream<Arguments> seeds() {
        return Release.sweepSince(Release.THIRD).stream()
                .flatMap(release -> LongStream.range(0, Integer.getInteger("seeds", LongTests.areFull() ? 3 : 1))
                        .mapToObj(seed -> Arguments.of(release, seed)));
    }

    static Stream<Arguments> buildsWithReservations() {
        return Release.sweepSince(Release.FOURTH).stream()
                .flatMap(release -> Stream.of(Arguments.of(release, "rrrpp"), Arguments.of(release, "ppppr")));
    }

    @BeforeEach
    void loadOldest() throws IOException {
        load(Release.THIRD);
    }

    /** With several releases, the members that run one take them in turn. */
    private void load(final Release... releases) throws IOException {
        unload();
        for (final Release release : releases) {
            released.add(ReleasedCore.of(
                    ReleasedBuild.findOrSkip(release),
                    List.of("io.gossip.duties.", "io.gossip.spi.duty.", PortableLeaseApplication.class.getName())));
        }
    }

    @AfterEach
    void unload() throws IOException {
        while (!released.isEmpty()) {
            released.remove().close();
        }
    }

    /** Starts one member for each letter: {@code r} runs the release, and {@code p} the present build. */
    private void start(final String builds, final long seed) {
        cluster = VirtualCluster.builder()
                .nodes(builds.length())
                .seed(seed)
                .keepsEvents(false)
                .start();
        for (int i = 0; i < builds.length(); i++) {
            open("n" + i, builds.charAt(i) == 'r');
        }
        run(5_000);
    }

    private LeaseApplication open(final String id, final boolean isReleased) {
        final LeaseApplication member = isReleased ? releasedApplication() : new PortableLeaseApplication();
        member.start(cluster.node(id));
        members.put(id, member);
        return member;
    }

    private LeaseApplication releasedApplication() {
        final ReleasedCore next = released.remove();
        released.add(next);
        try {
            return next.loadClass(PortableLeaseApplication.class.getName())
                    .asSubclass(LeaseApplication.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError("cannot be loaded with the release's classes", e);
        }
    }

    private LeaseApplication restart(final String id, final boolean isReleased) {
        cluster.crash(id);
        cluster.restart(id);
        return open(id, isReleased);
    }

    private void restartVotersInTurn(final boolean isReleased) {
        for (final String voter : VOTERS) {
            restart(voter, isReleased);
            run(8_000);
        }
    }

    /** Lets time pass, and checks every 10 ms that no lease has two holders. */
    private void run(final int millis) {
        for (int passed = 0; passed < millis; passed += 10) {
            cluster.run(Duration.ofMillis(10));
            final List<String> held = held();
            assertEquals(Set.copyOf(held).size(), held.size(), () -> "two holders, held=" + held);
        }
    }

    private List<String> held() {
        return members.values().stream()
                .flatMap(member -> member.held().stream())
                .toList();
    }

    private <T> T await(final CompletableFuture<T> future) {
        cluster.await("a result", future::isDone, Duration.ofSeconds(30));
        return future.join();
    }

    private boolean tryLock(final String id, final Duration atLeast) {
        return await(members.get(id).lock("job", HOUR, atLeast));
    }

    private FencedLock reserve(final String id) {
        final PortableLeaseApplication member = (PortableLeaseApplication) members.get(id);
        final FencedLock lock = await(
                        member.duties().lock("job", HOUR).reserved().acquireAsync(Duration.ZERO))
                .lock()
                .orElseThrow();
        member.begin(lock);
        return lock;
    }

    private List<String> problems(final String id) {
        return cluster.node(id).reportedProblems().stream()
                .map(NodeHealth.Problem::code)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rrrp", "rppp"})
    void shouldReportOutdatedVotersUntilTheyAreUpgraded(final String builds) {
        start(builds, 1);
        assertTrue(tryLock("n3", Duration.ZERO));
        members.get("n3").unlock();
        run(2_000);
        assertEquals(List.of(), problems("n3"), "a plain lock needs no newer voter");

        reserve("n3").close();
        run(2_000);
        assertEquals(List.of("voters-outdated"), problems("n3"));
        run(90_000);
        assertEquals(List.of("voters-outdated"), problems("n3"));
        restartVotersInTurn(false);
        assertEquals(List.of(), problems("n3"), "without a further request");
    }

    @Test
    void shouldReportTheLossOfAReservedLockThatOutdatedVotersDidNotKeep() {
        start("rrrpr", 1);
        final AtomicBoolean isLost = new AtomicBoolean();
        final FencedLock lock = reserve("n3");
        lock.onLost(() -> isLost.set(true));
        cluster.pause("n3");
        run(4_000);
        assertTrue(tryLock("n4", Duration.ZERO));
        members.get("n4").unlock();
        cluster.resume("n3");
        run(4_000);
        assertTrue(isLost.get());
        assertFalse(lock.holds());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ppppr", "rpppr"})
    void shouldKeepAReleasedHolderFromAReservedName(final String builds) {
        start(builds, 1);
        final FencedLock lock = reserve("n3");
        run(100);
        cluster.pause("n3");
        run(10_000);
        assertFalse(tryLock("n4", Duration.ZERO));
        cluster.resume("n3");
        lock.close();
        run(1_000);
        assertTrue(tryLock("n4", Duration.ZERO));
    }

    /** The voters are upgraded in the first case, and rolled back in the second. */
    @ParameterizedTest
    @ValueSource(strings = {"rrrrp", "ppppr"})
    void shouldKeepAMinimumHoldTimeWhileTheVotersChangeTheirBuild(final String builds) {
        start(builds, 1);
        assertTrue(tryLock("n3", Duration.ofSeconds(60)));
        members.get("n3").unlock();
        run(2_000);
        restartVotersInTurn(builds.startsWith("p"));
        run(32_000);
        assertFalse(tryLock("n4", Duration.ZERO));
        run(15_000);
        assertTrue(tryLock("n4", Duration.ZERO));
    }

    /** All voters stop together, and the other build finds only what they have stored. */
    @ParameterizedTest
    @MethodSource("buildsWithReservations")
    void shouldOpenTheStoredReservationsOfTheOtherBuild(final Release release, final String builds) throws IOException {
        load(release);
        start(builds, 1);
        final FencedLock lock = reserve("n3");
        cluster.pause("n3");
        VOTERS.forEach(voter -> members.get(voter).close());
        run(1_000);
        VOTERS.forEach(voter -> open(voter, builds.startsWith("p")));
        run(5_000);
        assertFalse(tryLock("n4", Duration.ZERO));
        cluster.resume("n3");
        lock.close();
        run(3_000);
        assertTrue(tryLock("n4", Duration.ZERO));
    }

    /** Voters of the release apply one deadline to a whole request, which must not prolong the shorter reservation. */
    @ParameterizedTest
    @ValueSource(strings = {"rrrpp", "rpppp"})
    void shouldRestoreReservationsAtVotersOfThePreviousRelease(final String builds) throws IOException {
        load(Release.FIFTH);
        start(builds, 1);
        final Duties duties = ((PortableLeaseApplication) members.get("n3")).duties();
        final List<FencedLock> locks = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            final Duration atMost = i == 0 ? Duration.ofSeconds(15) : HOUR;
            locks.add(await(duties.lock("job" + i, atMost).reserved().acquireAsync(HOUR))
                    .lock()
                    .orElseThrow());
        }
        VOTERS.forEach(cluster::crash);
        for (int i = 0; i < VOTERS.size(); i++) {
            cluster.restart(VOTERS.get(i));
            open(VOTERS.get(i), builds.charAt(i) == 'r');
        }
        run(6_000);
        assertTrue(locks.stream().allMatch(FencedLock::holds));
        cluster.pause("n3");
        run(12_000);
        for (int i = 0; i < locks.size(); i++) {
            assertEquals(i == 0, await(members.get("n4").lock("job" + i, HOUR, Duration.ZERO)), "job" + i);
        }
    }

    @ParameterizedTest
    @CsvSource({"THIRD, rrrpr", "FOURTH, rrrpr", "FOURTH, rrppr", "FOURTH, rpppr"})
    void shouldServeAWaiterWhoseVotersDoNotNotify(final Release release, final String builds) throws IOException {
        load(release);
        start(builds, 1);
        assertTrue(tryLock("n4", Duration.ZERO));
        final CompletableFuture<LockAttempt> waiter = ((PortableLeaseApplication) members.get("n3"))
                .duties()
                .lock("job", HOUR)
                .acquireAsync(HOUR);
        run(5_000);
        assertFalse(waiter.isDone());
        members.get("n4").unlock();
        run(200);
        assertTrue(waiter.isDone() && waiter.join().lock().isPresent());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverHaveTwoHoldersWhileMembersFailAndChangeTheirBuild(final Release release, final long seed)
            throws IOException {
        load(release);
        playFaults(seed % 2 == 0 ? "rprprp" : "prprpr", seed);
    }

    @ParameterizedTest
    @CsvSource({"rrrppr, 0", "prrrpr, 1", "rrprrp, 2"})
    void shouldNeverHaveTwoHoldersWithVotersOfAllReleases(final String builds, final long seed) throws IOException {
        load(Release.since(Release.THIRD).toArray(Release[]::new));
        playFaults(builds, seed);
    }

    @ParameterizedTest
    @CsvSource({"THIRD, rprp", "TENTH, rprp", "TENTH, prpr"})
    void shouldGrantLocksWhenAVoterIsReplacedInTwoRollouts(final Release release, final String builds)
            throws IOException {
        load(release);
        start(builds, 1);
        for (final String voters : List.of("n[0-3]", "n[1-3]")) {
            for (int i = 3; i >= 0; i--) {
                restartWith(voters, "n" + i, builds.charAt(i) == 'r');
                run(8_000);
                assertTrue(tryLock("n" + i, Duration.ZERO), voters + " n" + i);
                members.get("n" + i).unlock();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"n[3-5]", "n[2-4]"})
    void shouldFormNoSecondMajorityBesideReleasedVoters(final String voters) throws IOException {
        load(Release.TENTH);
        start("rrrpp", 1);
        List.of("n3", "n4").forEach(id -> restartWith(voters, id, false));
        run(8_000);
        assertFalse(tryLock("n3", Duration.ZERO));
    }

    private void restartWith(final String voters, final String id, final boolean isReleased) {
        cluster.crash(id);
        cluster.restart(id);
        members.put(id, isReleased ? releasedApplication() : new PortableLeaseApplication());
        members.get(id).start(cluster.node(id), voters);
    }

    private void playFaults(final String builds, final long seed) {
        final SeededRandom random = new SeededRandom(seed);
        start(builds, seed);
        members.values().forEach(member -> member.offer(SHARDS));
        int lockedSteps = 0;
        for (int step = 0; step < 100; step++) {
            disturb(cluster.node("n" + random.nextInt(members.size())), random);
            members.forEach((id, member) -> {
                if (cluster.node(id).isLive() && random.nextInt(3) == 0) {
                    request(member, random);
                }
            });
            run(random.nextInt(1_500));
            lockedSteps += held().stream().anyMatch(lease -> lease.startsWith("job")) ? 1 : 0;
        }
        assertTrue(lockedSteps >= 10, "lockedSteps=" + lockedSteps);

        cluster.heal();
        cluster.nodes().stream()
                .filter(VirtualNode::isPaused)
                .forEach(node -> cluster.resume(node.id().value()));
        run(20_000);
        assertEquals(
                SHARDS,
                held().stream().filter(lease -> lease.startsWith("work")).count(),
                held()::toString);
    }

    private void disturb(final VirtualNode node, final SeededRandom random) {
        final String id = node.id().value();
        if (node.isPaused()) {
            cluster.resume(id);
            return;
        }
        switch (random.nextInt(12)) {
            case 0 -> restart(id, random.nextBoolean()).offer(SHARDS);
            case 1 -> {
                members.get(id).close();
                run(random.nextInt(500));
                restart(id, random.nextBoolean()).offer(SHARDS);
            }
            case 2 -> cluster.pause(id);
            case 3 -> cluster.partition(id);
            case 4, 5, 6 -> cluster.heal();
            default -> members.get(id).unlock();
        }
    }

    private static void request(final LeaseApplication member, final SeededRandom random) {
        final String name = "job" + random.nextInt(2);
        final Duration atMost = Duration.ofSeconds(random.nextInt(2, 10));
        if (member instanceof PortableLeaseApplication present && random.nextBoolean()) {
            final DistributedLock lock = present.duties().lock(name, atMost);
            final Object _ = (random.nextBoolean() ? lock.reserved() : lock)
                    .acquireAsync(Duration.ofSeconds(random.nextInt(3)))
                    .thenAccept(attempt -> attempt.lock().ifPresent(present::begin));
        } else {
            final Object _ = member.lock(name, atMost, Duration.ofSeconds(random.nextInt(2)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rrrrpr", "pppprp", "rpprpr"})
    void shouldReleaseALockWithFewPacketsWhenAWaiterHasRestarted(final String builds) throws IOException {
        load(Release.SIXTH);
        start(builds, 1);
        assertTrue(tryLock("n3", Duration.ZERO));
        assertFalse(members.get("n4").waitFor("job", HOUR).isDone());
        run(100);
        final CompletableFuture<?> next = members.get("n5").waitFor("job", HOUR);
        restart("n4", builds.charAt(4) == 'r');
        run(400);
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();

        members.get("n3").unlock();
        run(2_000);

        final long packets = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - before;
        assertTrue(packets < 500, "packets=" + packets);
        assertTrue(next.isDone());
    }
}
