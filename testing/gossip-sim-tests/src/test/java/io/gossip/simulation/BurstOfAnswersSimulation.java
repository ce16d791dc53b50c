package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Question;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One caller uploads 2.5 MB a second, and also sends a burst of reads with long answers every 200 ms. */
@Tag("long")
class BurstOfAnswersSimulation {
    private static final Question<byte[], byte[]> UPLOAD =
            Question.of("upload", ValueCodec.bytes(), ValueCodec.bytes());
    private static final Question<byte[], byte[]> READ = Question.of("read", ValueCodec.bytes(), ValueCodec.bytes());

    @ParameterizedTest
    @CsvSource({"10, 100", "25, 70", "25, 130"})
    void shouldNotSlowTheUploads(final int latencyMillis, final int burst) {
        final VirtualCluster cluster = RequestLoad.start(VirtualCluster.builder()
                .nodes(2)
                .link(LinkModel.lan().withLatency(ofMillis(latencyMillis), ofMillis(latencyMillis + 1))));
        cluster.network().modelTcp();
        final VirtualNode caller = cluster.node("n0");
        final VirtualNode server = cluster.node("n1");
        server.messenger().answer(UPLOAD, asked -> asked.answer(new byte[8]));
        server.messenger().answer(READ, asked -> asked.answer(new byte[8_000]));
        final List<CompletableFuture<?>> calls = new ArrayList<>();

        for (int step = 0; step < 10_000; step++) {
            calls.add(ask(caller, server, UPLOAD, 5_000));
            for (int i = 0; step > 500 && step % 100 == 0 && i < burst; i++) {
                calls.add(ask(caller, server, READ, 8));
            }
            cluster.run(ofMillis(2));
        }
        cluster.run(ofSeconds(6));

        assertEquals(
                0,
                calls.stream()
                        .filter(CompletableFuture::isCompletedExceptionally)
                        .count());
    }

    private static CompletableFuture<?> ask(
            final VirtualNode caller,
            final VirtualNode server,
            final Question<byte[], byte[]> question,
            final int length) {
        return caller.messenger()
                .ask(server.id(), question, new byte[length], ofSeconds(5))
                .thenAccept(answer -> {});
    }
}
