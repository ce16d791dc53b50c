package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Question;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller of {@code all()} keeps more calls open than a member's queue holds, and one of five members handles them one by one. */
@Tag("long")
class SlowRecipientSimulation {
    private static final Question<byte[], byte[]> QUESTION = Question.of("q", ValueCodec.bytes(), ValueCodec.bytes());
    private static final int CALLS = 2_500;

    private final VirtualCluster cluster =
            RequestLoad.start(VirtualCluster.builder().nodes(6));
    private long handlerFreeMillis;
    private int ended;
    private int answers;

    @ParameterizedTest
    @CsvSource({"1000, 1000, 5", "8000, 300, 30"})
    void shouldNotOverflowTheQueueOfTheSlowMember(final int length, final int maxOpen, final int handlerMillis) {
        cluster.network().modelTcp();
        final VirtualNode slow = cluster.node("n1");
        slow.messenger().answer(QUESTION, asked -> {
            final long nowMillis = cluster.elapsed().toMillis();
            handlerFreeMillis = Math.max(handlerFreeMillis, nowMillis) + handlerMillis;
            slow.runAfter(ofMillis(handlerFreeMillis - nowMillis), () -> asked.answer(new byte[8]));
        });
        for (final String id : List.of("n2", "n3", "n4", "n5")) {
            cluster.node(id).messenger().answer(QUESTION, asked -> asked.answer(new byte[8]));
        }

        int started = 0;
        while (ended < CALLS) {
            if (started < CALLS && started - ended < maxOpen) {
                started++;
                call(length);
            }
            cluster.run(ofMillis(1));
        }
        assertEquals(5 * CALLS, answers);
    }

    private void call(final int length) {
        final Object _ = cluster.node("n0")
                .messenger()
                .askAll(QUESTION, new byte[length], ofMinutes(1))
                .all()
                .thenAccept(all -> {
                    answers += all.size();
                    ended++;
                });
    }
}
