package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.MessageLimits;
import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sequence number belongs to one request, whatever the volume, and across restarts. */
@Tag("long")
class RequestNumberSimulation {
    private static final Topic<String> NOTE = Topic.utf8("note");

    private VirtualCluster cluster = RequestLoad.start(
            VirtualCluster.builder().nodes("server", "client", "other").seed(1));
    private RequestLoad load = new RequestLoad(cluster);

    private void ask(final int count) {
        for (int i = 0; i < count; i++) {
            load.ask("client", "server", 1, 30_000);
            if (i % 3 == 0) {
                cluster.run(Duration.ofMillis(1));
            }
        }
    }

    private void leaveAfter(final int requests) {
        load.serve("server", 1, 0);
        ask(requests);
        load.assertAllAnswered();
        cluster.leave("client");
        cluster.await("the leave", () -> !cluster.node("client").isRunning(), Duration.ofSeconds(10));
    }

    private void awaitJoin() {
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
        cluster.run(Duration.ofSeconds(1));
    }

    @ParameterizedTest(name = "clock moved by {0} days")
    @ValueSource(ints = {0, -1})
    void shouldDeliverRequestsAndMessagesAfterADurableRestart(final int days) {
        final List<String> notes = new ArrayList<>();
        cluster.node("server").messenger().subscribe(NOTE, note -> notes.add(note.value()));
        leaveAfter(40_000);
        cluster.stepClock("client", Duration.ofDays(days));
        cluster.restartInNextGeneration("client");
        awaitJoin();

        cluster.node("client").messenger().tell(NodeId.of("server"), NOTE, "first");
        ask(100);
        load.assertAllAnswered();
        assertEquals(List.of("first"), notes);
    }

    @ParameterizedTest(name = "{0} earlier requests, loss of {1}")
    @CsvSource({"32770, 0", "40000, 0.2"})
    void shouldGiveEachRequestItsOwnAnswerWhenTheClockWasSetBackAndNothingWasStored(
            final int earlier, final double loss) {
        final VirtualNode client = cluster.node("client");
        final long counter =
                client.store().localNodeInfo(client.id()).generation().counter();
        leaveAfter(earlier);
        cluster.stepClock("client", Duration.ofMillis(counter + 1 - client.epochMs()));
        cluster.restart("client");
        awaitJoin();
        cluster.link(LinkModel.lan().withLoss(loss).withDuplication(loss));

        for (int i = 0; i < 100; i++) {
            load.ask("client", "server", 1, 30_000);
        }
        load.assertAllAnswered();
    }

    @Test
    void shouldAnswerRequestsThatWereLostDuringAPause() {
        load.serve("server", 1, 0);
        ask(3_000);
        cluster.pause("server");
        ask(1_500);
        cluster.resume("server");
        ask(6_000);
        load.assertAllAnswered();
    }

    @ParameterizedTest(name = "requests of {0} bytes, answers of {1}")
    @CsvSource({"100, 100", "1, 1000", "1, 20000"})
    void shouldWaitForTheBudgetWhen64RequestsAreInFlight(final int length, final int answerLength) {
        final MessageLimits ceiling = MessageLimits.defaults().withBytesPerSecond(512_000);
        cluster = RequestLoad.start(VirtualCluster.builder()
                .nodes("server", "client", "other")
                .seed(1)
                .messageLimits(ceiling));
        load = new RequestLoad(cluster).serve("server", answerLength, 0);
        for (int i = 0; i < 10_000; i++) {
            while (load.open() < 64) {
                load.ask("client", "server", length, 10_000);
            }
            cluster.run(Duration.ofMillis(1));
        }
        load.assertAllAnswered();
    }

    @Test
    void shouldDeliverTheFirstMessageOfAProcessWhenOnlyRequestsHaveUsedItsNumber() {
        final List<String> notes = new ArrayList<>();
        cluster.node("server").messenger().subscribe(NOTE, note -> notes.add(note.value()));
        final VirtualNode client = cluster.node("client");
        final long counter =
                client.store().localNodeInfo(client.id()).generation().counter();
        leaveAfter(34_000);
        cluster.stepClock("client", Duration.ofMillis(counter + 1 - client.epochMs()));
        cluster.restart("client");
        awaitJoin();
        cluster.link(LinkModel.lan().withDuplication(1));

        client.messenger().tell(NodeId.of("server"), NOTE, "hello");
        cluster.run(Duration.ofSeconds(1));

        assertEquals(List.of("hello"), notes);
    }
}
