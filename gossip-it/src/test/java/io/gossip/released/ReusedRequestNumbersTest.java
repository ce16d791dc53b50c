package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Messenger;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client restarts with its clock set back, and so with lower sequence numbers. One member runs release 7, which has no sessions. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReusedRequestNumbersTest {
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final Topic<String> NOTE = Topic.utf8("note");
    private static final Duration LATENCY = Duration.ofMillis(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes("current", "client")
            .link(LinkModel.fixed(LATENCY))
            .start();
    private final VirtualNode client = cluster.node("client");
    private final List<String> handled = new ArrayList<>();

    @AutoClose
    private ReleasedCore released;

    @BeforeEach
    void start() throws IOException {
        released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SEVENTH));
        final VirtualMember old = released.newMember();
        old.join(cluster, "old", new NodeAddress("10.9.9.1", VirtualCluster.PORT).toString());
        for (final Messenger server :
                List.of(old.messenger(), cluster.node("current").messenger())) {
            server.answer(ECHO, request -> {
                handled.add(request.value());
                request.answer(request.value());
            });
        }
        cluster.run(Duration.ofSeconds(12));
        // These messages use up the first block of 32,768 numbers. The next process begins with the second.
        for (int i = 0; i < 34_000; i++) {
            assertTrue(client.messenger().tell(client.id(), NOTE, ""));
            if (i % 500 == 0) {
                cluster.run(LATENCY);
            }
        }
    }

    @Test
    void shouldSkipTheUsedNumbersWhenAReleasedServerHasRefusedOne() {
        // The server remembers 256 numbers, and refuses all below them.
        for (int i = 0; i < 300; i++) {
            final var _ = ask("old", "earlier");
        }
        restartWithTheClockSetBack();

        final CompletableFuture<String> refused = ask("old", "first");
        cluster.run(TIMEOUT);
        final CompletableFuture<String> next = ask("old", "second");
        cluster.run(TIMEOUT);

        assertTrue(refused.isCompletedExceptionally());
        assertEquals("second", next.getNow("open"));
    }

    /** The first transmission is lost. The server refuses the direct copy, but accepts the relayed one, which has lost its session. */
    @Test
    void shouldRunARequestOnceWhenACopyHasTakenAReleasedRelay() {
        final var _ = ask("current", "earlier");
        restartWithTheClockSetBack();

        cluster.cutDatagrams("client", "current");
        final CompletableFuture<String> answer = ask("current", "once");
        cluster.run(LATENCY.multipliedBy(2));
        cluster.mendDatagrams("client", "current");
        cluster.run(TIMEOUT);

        assertEquals("once", answer.getNow("open"));
        assertEquals(1, Collections.frequency(handled, "once"));
    }

    private CompletableFuture<String> ask(final String server, final String text) {
        return client.messenger().ask(NodeId.of(server), ECHO, text, TIMEOUT);
    }

    private void restartWithTheClockSetBack() {
        cluster.run(TIMEOUT);
        final long counter =
                client.store().localNodeInfo(client.id()).generation().counter();
        cluster.crash("client");
        cluster.stepClock("client", Duration.ofMillis(counter + 1 - client.epochMs()));
        cluster.restart("client");
        cluster.run(Duration.ofSeconds(12));
    }
}
