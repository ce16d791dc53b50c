package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.Retention;
import io.gossip.core.seal.SealKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With keys, a peer is verified again after a tenth of {@code forgetAfter}. */
class ShortRetentionSimulation {
    private static final Question<String, String> ECHO = Question.utf8("echo");

    @ParameterizedTest
    @CsvSource({"5, 0", "12, 200", "30, 0", "45, 40"})
    void shouldKeepAnsweringWhenVerificationsAreShort(final int forgetSeconds, final int latencyMillis) {
        final Duration time = ofSeconds(forgetSeconds);
        final VirtualCluster cluster = VirtualCluster.builder()
                .keys(new SealKey(new byte[32]).text())
                .link(LinkModel.fixed(ofMillis(latencyMillis)))
                .configure(config -> config.retention(new Retention(time, time, time)))
                .start();
        cluster.node("n1").messenger().answer(ECHO, asked -> asked.answer(asked.value()));
        cluster.run(ofSeconds(5));

        for (int second = 0; second < 30; second++) {
            final CompletableFuture<String> answer =
                    cluster.node("n0").messenger().ask(NodeId.of("n1"), ECHO, "hello", ofSeconds(1));
            cluster.run(ofSeconds(1));

            assertEquals("hello", answer.getNow("no answer"));
            assertTrue(cluster.views().all(node -> node.store().selfStatus() == NodeStatus.UP));
        }
    }
}
