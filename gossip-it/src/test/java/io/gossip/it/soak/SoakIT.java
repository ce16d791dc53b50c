package io.gossip.it.soak;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.TransportUnderTest;
import io.gossip.it.namespace.FirewalledNetwork;
import io.gossip.jqwik.DriverFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Five processes go through rounds of faults. They check safety all the time, and after each fault every member must receive new batches,
 * events and answers from every other. {@code -Dsoak.seed} determines the order, victims and lengths of the faults. New rounds begin
 * until {@code -Dsoak.seconds} have passed. {@code -Dsoak.transport} selects one transport.
 */
@Tag("long")
class SoakIT {
    private static final long SEED = Long.getLong("soak.seed", 1);
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("soak.seconds", 45));
    /** Allows for a busy machine. The simulator checks the exact times. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);
    /** Three times the documented limit, yet less than the minute after which a dead connection has filled its buffer and stalls. */
    private static final Duration RECONNECT_PATIENCE = Duration.ofSeconds(45);

    private static final List<Integer> ALL =
            IntStream.range(0, SoakProcess.MEMBERS).boxed().toList();

    private enum Fault {
        PARTITION,
        LOST_FIREWALL_STATE,
        FREEZE,
        KILL
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @DriverFolder
    private Path drivers;

    private final Random random = new Random(SEED);
    private final List<SoakMember> members = new ArrayList<>();
    private final List<String> history = new ArrayList<>();

    static List<TransportUnderTest> transports() {
        final String name = System.getProperty("soak.transport");
        return name == null
                ? List.of(TransportUnderTest.values())
                : List.of(TransportUnderTest.valueOf(name.toUpperCase(Locale.ROOT)));
    }

    @ParameterizedTest
    @MethodSource("transports")
    @Timeout(value = 1, unit = TimeUnit.DAYS) // each step has its own limit
    void shouldStaySafeAndRecoverFromEachFault(final TransportUnderTest transport) throws IOException {
        final Optional<String> obstacle = FirewalledNetwork.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::orElseThrow);
        try (FirewalledNetwork network = new FirewalledNetwork(ALL.size())) {
            if (transport == TransportUnderTest.TCP) {
                network.dropUdp();
            }
            try {
                for (final int member : ALL) {
                    members.add(new SoakMember(member, transport, network, directory, drivers));
                }
                runRounds(network);
            } catch (final AssertionError | ConditionTimeoutException | IOException e) {
                throw new AssertionError(
                        "failed with -Dsoak.seed=" + SEED + ", logs=" + directory + "\n" + String.join("\n", history),
                        e);
            } finally {
                members.forEach(SoakMember::kill);
            }
        }
    }

    private void runRounds(final FirewalledNetwork network) throws IOException {
        final long endNs = System.nanoTime() + LENGTH.toNanos();
        awaitRecovery("the start");
        do {
            for (final Fault fault : shuffled(List.of(Fault.values()))) {
                inject(fault, network);
                final Duration time = awaitRecovery(fault.name());
                assertTrue(
                        fault != Fault.LOST_FIREWALL_STATE || time.compareTo(RECONNECT_PATIENCE) < 0,
                        "dead connections were not replaced");
            }
        } while (System.nanoTime() - endNs < 0);
    }

    private void inject(final Fault fault, final FirewalledNetwork network) throws IOException {
        final List<Integer> victims = shuffled(ALL).subList(0, 1 + random.nextInt(2));
        final List<Integer> majority =
                ALL.stream().filter(member -> !victims.contains(member)).toList();
        // Most faults are short, and a few outlast the timeouts of connections.
        final Duration length = Duration.ofMillis(random.nextInt(random.nextInt(8) == 0 ? 30_000 : 3_000));
        log(
                fault == Fault.LOST_FIREWALL_STATE
                        ? fault.name()
                        : fault + " of " + victims + " until " + length + " after its detection");
        switch (fault) {
            case PARTITION -> {
                network.partition(victims);
                victims.forEach(victim -> awaitReply(victim, "quorum", "false"));
                awaitDetectionAndHold(majority, length);
                network.heal();
            }
            case LOST_FIREWALL_STATE -> network.forgetConnections();
            case FREEZE -> {
                victims.forEach(victim -> members.get(victim).signal("STOP"));
                awaitDetectionAndHold(majority, length);
                victims.forEach(victim -> members.get(victim).signal("CONT"));
            }
            case KILL -> {
                victims.forEach(victim -> members.get(victim).kill());
                awaitDetectionAndHold(majority, length);
                for (final int victim : victims) {
                    members.get(victim).start();
                }
            }
        }
    }

    private void awaitDetectionAndHold(final List<Integer> majority, final Duration length) {
        awaitQuorumOf(majority);
        await().pollDelay(length).forever().until(() -> true);
    }

    private void awaitQuorumOf(final List<Integer> group) {
        for (final int member : group) {
            awaitReply(
                    member,
                    "up",
                    group.stream()
                            .filter(peer -> peer != member)
                            .map(SoakProcess::id)
                            .toList()
                            .toString());
            awaitReply(member, "quorum", "true");
        }
    }

    private Duration awaitRecovery(final String cause) throws IOException {
        final long sinceNs = System.nanoTime();
        awaitQuorumOf(ALL);
        ALL.forEach(member -> awaitReply(member, Long.toString(sinceNs), "[]"));
        for (final SoakMember member : members) {
            member.assertNoViolation();
        }
        final Duration time = Duration.ofNanos(System.nanoTime() - sinceNs);
        log("recovered from " + cause + " in " + time.toMillis() + " ms");
        return time;
    }

    private void awaitReply(final int member, final String query, final String expected) {
        await(SoakProcess.id(member) + " " + query)
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .atMost(PATIENCE)
                .untilAsserted(() -> assertEquals(expected, members.get(member).ask(query)));
    }

    private void log(final String entry) throws IOException {
        history.add(LocalTime.now(ZoneId.systemDefault()) + " " + entry);
        Files.write(directory.resolve("history"), history);
    }

    private <T> List<T> shuffled(final List<T> elements) {
        final List<T> copy = new ArrayList<>(elements);
        Collections.shuffle(copy, random);
        return copy;
    }
}
