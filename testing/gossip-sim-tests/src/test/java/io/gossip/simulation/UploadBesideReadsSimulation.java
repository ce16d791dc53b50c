package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One caller uploads 2.5 MB a second, and also makes reads whose long answers have to wait. No request may fail. */
@Tag("long")
class UploadBesideReadsSimulation {
    private static final Question<byte[], byte[]> UPLOAD =
            Question.of("upload", ValueCodec.bytes(), ValueCodec.bytes());
    private static final Question<byte[], byte[]> READ = Question.of("read", ValueCodec.bytes(), ValueCodec.bytes());

    private VirtualCluster cluster;
    private int failures;
    private boolean isOver;

    private void start(final int latencyMillis, final int answerLength) {
        cluster = RequestLoad.start(VirtualCluster.builder()
                .nodes(2)
                .link(LinkModel.lan().withLatency(ofMillis(latencyMillis), ofMillis(latencyMillis + 1))));
        cluster.network().modelTcp();
        cluster.node("n1").messenger().answer(UPLOAD, asked -> asked.answer(new byte[8]));
        cluster.node("n1").messenger().answer(READ, asked -> asked.answer(new byte[answerLength]));
    }

    private void ask(final Question<byte[], byte[]> question, final int length, final Runnable onEnd) {
        final var _ = cluster.node("n0")
                .messenger()
                .ask(NodeId.of("n1"), question, new byte[length], ofSeconds(5))
                .whenComplete((answer, failure) -> {
                    failures += failure == null ? 0 : 1;
                    onEnd.run();
                });
    }

    private void assertUploadsSucceed(final IntConsumer onStep) {
        for (int step = 0; step < 10_000; step++) {
            ask(UPLOAD, 5_000, () -> {});
            onStep.accept(step);
            cluster.run(ofMillis(2));
        }
        isOver = true;
        cluster.run(ofSeconds(6));

        assertEquals(0, failures);
    }

    /** A burst suspends the credit while its reads are in progress. From about 130 reads on, too little time remains for the uploads. */
    @ParameterizedTest
    @CsvSource({"10, 100", "25, 70", "25, 110"})
    void shouldUploadBesideBurstsOfReads(final int latencyMillis, final int burst) {
        start(latencyMillis, 8_000);

        assertUploadsSucceed(step -> {
            for (int i = 0; step > 500 && step % 100 == 0 && i < burst; i++) {
                ask(READ, 8, () -> {});
            }
        });
    }

    @Test
    void shouldUploadBesideADownloadWithManyOpenReads() {
        start(50, 30_000);

        assertUploadsSucceed(step -> {
            for (int i = 0; step == 500 && i < 100; i++) {
                keepReading();
            }
        });
    }

    private void keepReading() {
        if (!isOver) {
            ask(READ, 8, this::keepReading);
        }
    }
}
