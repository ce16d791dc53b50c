package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Joins and leaves beside a member of a release, which understands neither handshake. */
@Tag("long")
class ReleasedTransitionsTest {
    private static final Topic<String> TOPIC = Topic.utf8("topic");
    private static final NodeId LEAVER = NodeId.of("n1");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(2).expectedMembers(1).start();

    private VirtualMember join(final Release release) throws IOException {
        final VirtualMember old =
                ReleasedCore.of(ReleasedBuild.findOrSkip(release)).newMember();
        old.join(cluster, "old", "10.9.9.1:7946");
        cluster.run(LIMIT);
        return old;
    }

    @ParameterizedTest
    @MethodSource(Release.SWEEP)
    void shouldLeaveInTheUsualTimeWithTheLastWrites(final Release release) throws IOException {
        final VirtualMember old = join(release);
        // The first release cannot confirm writes, so only one that fits a packet is sure to arrive in time.
        final int keys = release == Release.FIRST ? 1 : 1_000;
        for (int i = 0; i < keys; i++) {
            cluster.write("n1", StoreKey.utf8("key-" + i), "x".repeat(200));
        }
        final Duration begin = cluster.elapsed();

        assertTrue(cluster.node("n1").gossiper().stop(LIMIT));

        final Duration took = cluster.elapsed().minus(begin);
        assertTrue(took.toMillis() <= 700, took.toString());
        assertEquals(NodeStatus.DOWN, old.store().view().members().get(LEAVER).status());
        assertEquals(Optional.of("x".repeat(200)), old.store().value(LEAVER, StoreKey.utf8("key-" + (keys - 1))));
    }

    @ParameterizedTest
    @MethodSource("sinceSecond")
    void shouldReportMissedEventsWhenThePublisherCannotTellWhichPrecededTheJoin(final Release release)
            throws IOException {
        final VirtualMember old = join(release);
        old.messenger().publish(TOPIC, "before");
        cluster.run(Duration.ofSeconds(1));
        final List<String> calls = new ArrayList<>();
        cluster.add("joiner").messenger().subscribe(TOPIC, new MessageListener<>() {
            @Override
            public void onMessage(final Message<String> message) {
                calls.add(message.value());
            }

            @Override
            public void onMissed(final NodeId from, final long atMost) {
                calls.add("missed " + atMost + " of " + from);
            }
        });
        cluster.run(Duration.ofMillis(100));

        old.messenger().publish(TOPIC, "after");
        cluster.run(Duration.ofSeconds(1));

        final boolean canTell = release.compareTo(Release.SIXTH) >= 0;
        assertEquals(canTell ? List.of("after") : List.of("missed 1 of old", "after"), calls);
    }

    static List<Release> sinceSecond() {
        return Release.sweepSince(Release.SECOND);
    }
}
