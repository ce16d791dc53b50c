package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Messenger;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests work between this build and release 7, which has neither sessions nor receipts for short letters. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleasedRequestsTest {
    private static final Question<String, String> ECHO = Question.utf8("echo");

    /** More than one block of sequence numbers. */
    private static final int MANY = 34_000;

    private static ProcessBuilder released(final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(
                List.of("-cp", ReleasedBuild.findOrSkip(Release.SEVENTH).classPath(), RequestProgram.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    private static long askAsReleased(final Path directory, final String server, final int count) throws IOException {
        final FinishedProcess client =
                FinishedProcess.run(released(directory.toString(), server, Integer.toString(count)));
        assertEquals(0, client.exitCode(), client::errors);
        return Long.parseLong(client.output().strip());
    }

    @Test
    void shouldAnswerADurableClientAfterAnUpgradeARestartAndARollback(@TempDir final Path directory)
            throws IOException {
        final Process server =
                released().redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try {
            final String address = server.inputReader(StandardCharsets.UTF_8).readLine();
            final long counter = askAsReleased(directory, address, MANY);
            assertEquals(counter + 1, RequestProgram.ask(directory, address, MANY));
            assertEquals(counter + 2, RequestProgram.ask(directory, address, 500));
            final long rolledBack = askAsReleased(directory, address, 500);
            assertEquals(rolledBack + 1, RequestProgram.ask(directory, address, 500));
        } finally {
            server.destroyForcibly();
        }
    }

    @ParameterizedTest(name = "released server: {0}, {1} bytes, {2} a second, {3}")
    @CsvSource({
        "true, 10, 3000, outage",
        "true, 10, 2000, loss",
        "true, 10, 1500, remote cut",
        "true, 20000, 5, loss",
        "true, 20000, 5, outage",
        "true, 20000, 5, cut",
        "false, 10, 2000, loss",
        "false, 20000, 5, loss",
        "false, 20000, 5, outage",
        "false, 20000, 5, cut",
        "false, 10, 100, cut"
    })
    void shouldAnswerEachRequestOnceInAMixedCluster(
            final boolean isServerReleased, final int length, final int rate, final String fault) throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SEVENTH))) {
            final VirtualCluster cluster = VirtualCluster.builder().nodes(2).start();
            final VirtualNode current = cluster.node("n1");
            final VirtualMember old = released.newMember();
            final NodeAddress oldAddress = new NodeAddress("10.9.9.1", VirtualCluster.PORT);
            old.join(cluster, "old", oldAddress.toString());
            final List<String> handled = new ArrayList<>();
            (isServerReleased ? old.messenger() : current.messenger()).answer(ECHO, request -> {
                handled.add(request.value());
                request.answer(request.value());
            });
            if (fault.startsWith("remote")) {
                cluster.link(LinkModel.fixed(Duration.ofMillis(75)));
            }
            cluster.run(Duration.ofSeconds(12));
            switch (fault) {
                case "loss" -> cluster.link(LinkModel.lan().withLoss(0.05));
                case "cut", "remote cut" -> cluster.network().faults().cut(current.address(), oldAddress);
                default -> {
                    cluster.interfaceDown("n1");
                }
            }
            final Messenger client = isServerReleased ? current.messenger() : old.messenger();
            final Map<String, CompletableFuture<String>> answers = new HashMap<>();
            for (int i = 0; i < 3 * rate; i++) {
                if (i == rate / 3) {
                    cluster.interfaceUp("n1");
                }
                final String text = i + "x".repeat(length);
                answers.put(
                        text,
                        client.ask(NodeId.of(isServerReleased ? "old" : "n1"), ECHO, text, Duration.ofSeconds(5)));
                cluster.run(Duration.ofSeconds(1).dividedBy(rate));
            }
            cluster.run(Duration.ofSeconds(6));

            answers.forEach((text, answer) -> assertEquals(text, answer.getNow("open")));
            assertEquals(answers.size(), handled.size());
        }
    }

    /** Release 7 confirms no answer, and keeps polling while the relayed copy is on its way. */
    @Test
    void shouldRelayALongAnswerOnceForADistantReleasedClient() throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SEVENTH))) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(2)
                    .link(LinkModel.fixed(Duration.ofMillis(75)))
                    .start();
            final VirtualNode server = cluster.node("n1");
            final VirtualMember old = released.newMember();
            final NodeAddress oldAddress = new NodeAddress("10.9.9.1", VirtualCluster.PORT);
            old.join(cluster, "old", oldAddress.toString());
            final String text = "x".repeat(20_000);
            server.messenger().answer(ECHO, request -> request.answer(text));
            cluster.run(Duration.ofSeconds(12));
            cluster.network().faults().cut(oldAddress, server.address());
            final long sentBefore = cluster.totalTraffic(Lane.RELIABLE).bytesSent();

            final int count = 10;
            for (int i = 0; i < count; i++) {
                final CompletableFuture<String> answer =
                        old.messenger().ask(server.id(), ECHO, "", Duration.ofSeconds(3));
                cluster.run(Duration.ofSeconds(3));
                assertEquals(text, answer.getNow("open"));
            }

            final long sent = cluster.totalTraffic(Lane.RELIABLE).bytesSent() - sentBefore;
            assertEquals(2, sent / count / text.length(), "the two hops of the relay, once the cut is known");
        }
    }

    @Test
    void shouldSendEachAnswerOnceToAReleasedClientBeforeALeave() throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SEVENTH))) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(2)
                    .link(LinkModel.fixed(Duration.ofMillis(1)))
                    .start();
            final VirtualNode server = cluster.node("n1");
            final VirtualMember old = released.newMember();
            old.join(cluster, "old", new NodeAddress("10.9.9.1", VirtualCluster.PORT).toString());
            final String text = "x".repeat(1_000);
            server.messenger().answer(ECHO, request -> request.answer(text));
            cluster.run(Duration.ofSeconds(12));
            final List<CompletableFuture<String>> answers = new ArrayList<>();
            // These answers exceed the burst of the send rate.
            for (int i = 0; i < 500; i++) {
                answers.add(old.messenger().ask(server.id(), ECHO, "", Duration.ofSeconds(5)));
            }
            cluster.run(Duration.ofMillis(2));

            cluster.leave("n1");
            cluster.await("the leave", () -> !server.isRunning(), Duration.ofSeconds(1));

            answers.forEach(answer -> assertEquals(text, answer.getNow("open")));
        }
    }
}
