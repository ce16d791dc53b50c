package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.BackPressureException;
import io.gossip.MessageLimits;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member of release 8 cannot report a backlog, so the default rate must protect its handlers and listeners. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleasedRateTest {
    private static final Question<String, String> JOB = Question.utf8("job");
    private static final Topic<String> DONE = Topic.utf8("done");
    private static final NodeId OLD = NodeId.of("old");
    private static final Duration LATENCY = Duration.ofNanos(100_000);

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(1).link(LinkModel.fixed(LATENCY)).start();
    private final Messenger sender = cluster.node("n0").messenger();
    private int received;

    @Test
    void shouldKeepRequestsWithinTheDefaultRate() throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.EIGHTH))) {
            join(released.newMember()).answer(JOB, request -> {
                received += request.value().length();
                request.answer("");
            });
            for (int i = 0; i < 2_000; i++) {
                final var _ = sender.ask(OLD, JOB, "x".repeat(1_000), Duration.ofSeconds(10));
                cluster.run(Duration.ofNanos(500_000));
            }

            // The initial burst is worth another second.
            assertReceivedMostOf(2L * MessageLimits.defaults().bytesPerSecond());
        }
    }

    @Test
    void shouldKeepAnswersWithinTheDefaultRate() throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.EIGHTH))) {
            final Messenger caller = join(released.newMember());
            sender.answer(JOB, request -> request.answer("x".repeat(4_000)));
            for (int i = 0; i < 500; i++) {
                final var _ = caller.ask(NodeId.of("n0"), JOB, "", Duration.ofSeconds(10))
                        .thenAccept(answer -> received += answer.length());
                cluster.run(Duration.ofMillis(2));
            }

            assertReceivedMostOf(2L * MessageLimits.defaults().bytesPerSecond());
        }
    }

    @Test
    void shouldKeepEventsWithinTheDefaultRate() throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.EIGHTH))) {
            join(released.newMember()).subscribe(DONE, event -> received++);
            publishFor(Duration.ofMillis(100));

            // The slots are free at first, and the default rate pays for a round of acknowledgements every 2 ms.
            assertReceivedMostOf((1 + 50L) * MessageLimits.defaults().eventSlots());
        }
    }

    /** A cluster of this size has at most one round of acknowledgements in 10 ms. */
    @ParameterizedTest
    @CsvSource({"EIGHTH, 10000000, 5800, 6500", "NINTH, 10000000, 5800, 6500", "NINTH, 64000, 1000, 6500"})
    void shouldDeliverAllEventsAmongNineMembers(
            final Release release, final int byteBudget, final int minRate, final int maxRate) throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(release))) {
            IntStream.range(1, 8).forEach(i -> cluster.add("n" + i));
            final VirtualMember member = released.newMember();
            member.configure(config -> config.byteBudget(byteBudget));
            join(member).subscribe(DONE, event -> received++);
            final int published = publishFor(Duration.ofSeconds(1));
            cluster.run(Duration.ofSeconds(1));

            assertEquals(published, received);
            assertTrue(published >= minRate && published <= maxRate, "published=" + published);
        }
    }

    private int publishFor(final Duration time) {
        int published = 0;
        final Duration end = cluster.elapsed().plus(time);
        while (cluster.elapsed().compareTo(end) < 0) {
            try {
                sender.publish(DONE, "");
                published++;
            } catch (final BackPressureException e) {
                cluster.run(LATENCY);
            }
        }
        return published;
    }

    private Messenger join(final VirtualMember member) {
        member.join(cluster, OLD.value(), "10.9.9.1:" + VirtualCluster.PORT);
        cluster.run(Duration.ofSeconds(12));
        return member.messenger();
    }

    private void assertReceivedMostOf(final long limit) {
        assertTrue(received > limit / 2 && received <= limit, "received=" + received + " limit=" + limit);
    }
}
