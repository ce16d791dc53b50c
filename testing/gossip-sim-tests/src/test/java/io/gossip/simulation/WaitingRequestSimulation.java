package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.swarm.Listeners;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which request gets a slot of the handlers' queue when it becomes free. */
class WaitingRequestSimulation {
    private static final Question<String, String> HOLD = Question.utf8("hold");
    private static final int MEMBER_SLOTS = 512;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration STEP = Duration.ofMillis(10);

    private final VirtualCluster cluster =
            RequestLoad.start(VirtualCluster.builder().nodes(4).link(LinkModel.fixed(Duration.ofNanos(200_000))));

    /** Has one action for each run of the handler, which answers its request. */
    private final List<Runnable> handled = new ArrayList<>();

    @BeforeEach
    void serve() {
        cluster.node("n0").messenger().answer(HOLD, request -> handled.add(() -> request.answer("")));
    }

    private List<CompletableFuture<String>> ask(final String client, final int count, final Duration timeout) {
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            answers.add(cluster.node(client).messenger().ask(NodeId.of("n0"), HOLD, "", timeout));
        }
        cluster.run(STEP);
        return answers;
    }

    @Test
    void shouldGiveNoSlotToARequestThatWasCancelledWhileItWaited() {
        ask("n1", MEMBER_SLOTS, TIMEOUT);
        ask("n1", MEMBER_SLOTS, TIMEOUT).forEach(answer -> answer.cancel(false));
        cluster.run(STEP);
        List.copyOf(handled).forEach(Runnable::run);
        cluster.run(Duration.ofSeconds(2));

        ask("n1", 1, TIMEOUT);

        assertEquals(MEMBER_SLOTS + 1, handled.size());
    }

    private void cancel(final List<CompletableFuture<String>> answers) {
        answers.forEach(answer -> answer.cancel(false));
        cluster.run(STEP);
    }

    @Test
    void shouldFreeTheSlotsOfCancelledRequestsThatNoHandlerHasSeen() {
        Listeners.block(cluster.node("n0"), Duration.ofSeconds(1));
        final List<CompletableFuture<String>> unwanted = ask("n1", MEMBER_SLOTS, TIMEOUT);
        ask("n1", MEMBER_SLOTS, TIMEOUT);

        cancel(unwanted);

        assertEquals(2 * MEMBER_SLOTS, cluster.node("n0").node().counters().value(NodeCounter.QUESTIONS_HEARD));
        cluster.run(Duration.ofSeconds(1));
        assertEquals(MEMBER_SLOTS, handled.size());
    }

    @Test
    void shouldKeepTheSlotOfACancelledRequestUntilItsHandlerResponds() {
        cancel(ask("n1", MEMBER_SLOTS, TIMEOUT));
        ask("n1", 2, TIMEOUT);
        assertEquals(MEMBER_SLOTS, handled.size());

        handled.get(0).run();
        cluster.run(STEP);

        assertEquals(MEMBER_SLOTS + 1, handled.size());
    }

    @Test
    void shouldNotSendTheAnswersToCancelledRequests() {
        cancel(ask("n1", MEMBER_SLOTS, TIMEOUT));
        final long before = cluster.traffic("n0", Lane.BEST_EFFORT).bytesSent();

        handled.forEach(Runnable::run);
        cluster.run(STEP);

        assertTrue(cluster.traffic("n0", Lane.BEST_EFFORT).bytesSent() - before < MEMBER_SLOTS);
    }

    @Test
    void shouldPassOnTheSlotOfARequestThatHasTimedOut() {
        ask("n1", MEMBER_SLOTS, STEP.multipliedBy(3));
        ask("n1", 1, TIMEOUT);
        assertEquals(MEMBER_SLOTS, handled.size());

        cluster.run(STEP.multipliedBy(2));

        assertEquals(MEMBER_SLOTS + 1, handled.size());
    }

    @Test
    void shouldNotWaitBehindAMemberThatHasUsedItsShare() {
        ask("n1", MEMBER_SLOTS, TIMEOUT);
        ask("n2", MEMBER_SLOTS + 1, TIMEOUT);
        ask("n3", 1, TIMEOUT);
        assertEquals(2 * MEMBER_SLOTS, handled.size());

        handled.get(0).run();
        cluster.run(STEP);

        assertEquals(2 * MEMBER_SLOTS + 1, handled.size());
    }

    @Test
    void shouldRefuseWithoutAWaitForASecondAfterARefusal() {
        ask("n1", MEMBER_SLOTS + 1, TIMEOUT);
        cluster.run(Duration.ofMillis(500));

        assertTrue(ask("n1", 1, TIMEOUT).get(0).isCompletedExceptionally());
        cluster.run(Duration.ofSeconds(1));
        assertFalse(ask("n1", 1, TIMEOUT).get(0).isDone());
    }

    @Test
    void shouldNotRunARequestThatHasTimedOutWhileItWaited() {
        ask("n1", MEMBER_SLOTS, TIMEOUT);
        ask("n1", 1, Duration.ofMillis(400));
        cluster.pause("n0");
        handled.get(0).run();
        cluster.run(Duration.ofMillis(500));

        cluster.resume("n0");
        cluster.run(STEP);

        assertEquals(MEMBER_SLOTS, handled.size());
    }
}
