package io.gossip.sim.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The swarm compares idle traffic with that of an equal cluster, also if a workload has added members. */
class IdleTrafficSimulation {
    private final SwarmRun run = new SwarmRun(1, OptionalInt.of(3), Variant.PLAIN);

    @BeforeEach
    void addAMemberWithALongId() {
        run.cluster().add("n0003");
        run.links.apply();
    }

    @Test
    void shouldGiveTheTwinTheSameMembersAndLinks() {
        assertEquals(linksOf(run), linksOf(run.startTwin()));
    }

    @Test
    void shouldFailWhenAMemberKeepsSending() {
        run.cluster().run(Duration.ofSeconds(10));
        IdleTraffic.check(run);
        keepSending(run.members().get(0));

        final String message =
                assertThrows(AssertionError.class, () -> IdleTraffic.check(run)).getMessage();

        assertTrue(message.startsWith("traffic is not back at idle"), message);
    }

    private static List<String> linksOf(final SwarmRun of) {
        return of.members().stream()
                .map(member -> member.id() + " " + of.links.healthy(member))
                .toList();
    }

    private static void keepSending(final VirtualNode from) {
        from.messenger().tell(NodeId.of("n1"), Topic.int64("leak"), 0L);
        from.runAfter(Duration.ofMillis(50), () -> keepSending(from));
    }
}
