package io.gossip.memberlist.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.swim.SwimCluster.Node;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class JoinCheckTest {
    private final SwimCluster cluster = new SwimCluster(1);
    private final Node joiner = cluster.add("joiner");

    private long warnings() {
        cluster.runFor(Duration.ofMinutes(2));
        assertTrue(joiner.events().contains("joined true"));
        return joiner.events().stream().filter("unlisted by seed"::equals).count();
    }

    @Test
    void shouldWarnOnceWhenTheSeedRefusesAfterItHasResponded() {
        final Node seed = cluster.add("seed", SwimKeyRing.NONE, new Layer() {
            @Override
            public String refusalOrNull(final Bytes theirs) {
                return "wrong datacenter";
            }
        });
        joiner.join(seed);
        joiner.join(seed);
        assertEquals(1, warnings());
    }

    @Test
    void shouldNotWarnWhenTheSeedAdmitsTheMember() {
        joiner.join(cluster.add("seed"));
        assertEquals(0, warnings());
    }

    @Test
    void shouldNotWarnWhenOnlyTheCheckBringsTheRefutationToTheSeed() {
        final Node seed = cluster.add("seed");
        failAndRejoinWithoutGossip(seed, () -> {});
        assertEquals(0, warnings());
        assertEquals(MemberStatus.ALIVE, seed.statusOf(joiner));
    }

    @Test
    void shouldWarnOnceWhenTheSeedKeepsListingTheMemberAsFailed() {
        final AtomicReference<String> refusal = new AtomicReference<>();
        final Node seed = cluster.add("seed", SwimKeyRing.NONE, new Layer() {
            @Override
            public String refusalOrNull(final Bytes theirs) {
                return refusal.get();
            }
        });
        failAndRejoinWithoutGossip(seed, () -> refusal.set("wrong datacenter"));
        assertEquals(1, warnings());
    }

    private void failAndRejoinWithoutGossip(final Node seed, final Runnable whileFailed) {
        joiner.join(seed);
        cluster.setWay((from, to, connection) -> false);
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(MemberStatus.DEAD, seed.statusOf(joiner));
        whileFailed.run();
        cluster.setWay((from, to, connection) -> connection);
        joiner.join(seed);
    }

    @Test
    void shouldNotWarnWhenTheSeedHasStopped() {
        final Node seed = cluster.add("seed");
        joiner.join(seed);
        seed.kill();
        assertEquals(0, warnings());
    }

    @Test
    void shouldNotWarnWhileTheMemberLeaves() {
        joiner.join(cluster.add("seed"));
        cluster.runFor(Duration.ofMillis(4_500));
        joiner.swim().leave(cluster.nowNs());
        assertEquals(0, warnings());
    }
}
