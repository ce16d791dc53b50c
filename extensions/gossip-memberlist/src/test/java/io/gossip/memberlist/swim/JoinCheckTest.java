package io.gossip.memberlist.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.swim.SwimCluster.Node;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;
import java.time.Duration;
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
