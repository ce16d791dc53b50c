package io.gossip.experiment;

import io.gossip.Answers;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NoAnswer;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;

/** How long messages take in virtual time: one line for each goal. The clusters are those of production, on a network like a LAN. */
public final class MessageTimes {
    private static final Topic<byte[]> TOPIC = Topic.bytes("event");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final int USUAL_LENGTH = 200;
    /** More than a packet holds. */
    private static final int LONG_LENGTH = 2_000;

    private static final double US_PER_MS = 1_000.0;

    private MessageTimes() {}

    /** Prints the table; takes no arguments. */
    public static void main(final String[] arguments) {
        publish(USUAL_LENGTH, 0.05, 5);
        publish(USUAL_LENGTH, 0.2, 20);
        publish(LONG_LENGTH, 0.05, 5);
        ask();
        askADyingMember();
        askAll();
        spread();
    }

    private static VirtualCluster cluster(final int nodes, final double loss) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(1)
                .checkInterval(Duration.ofNanos(100_000))
                .keepsEvents(false)
                .start();
        cluster.run(Duration.ofSeconds(20));
        cluster.link(LinkModel.lan().withLoss(loss));
        cluster.run(Duration.ofSeconds(2));
        return cluster;
    }

    private static long us(final VirtualCluster cluster) {
        return cluster.elapsed().toNanos() / 1_000;
    }

    private static void print(final String what, final Histogram us, final String rest) {
        System.out.printf(
                Locale.ROOT,
                "%-60s half in %6.1f ms, 99 %% in %6.1f ms, all in %6.1f ms%s%n",
                what,
                us.getValueAtPercentile(50) / US_PER_MS,
                us.getValueAtPercentile(99) / US_PER_MS,
                us.getMaxValue() / US_PER_MS,
                rest);
    }

    private static void publish(final int length, final double loss, final int perSecond) {
        final int nodes = 64;
        final VirtualCluster cluster = cluster(nodes, loss);
        final Histogram us = new Histogram(3);
        final long[] publishedUs = new long[perSecond * 15 + 1];
        final AtomicInteger missed = new AtomicInteger();
        for (final VirtualNode node : cluster.nodes()) {
            node.messenger().subscribe(TOPIC, new MessageListener<>() {
                @Override
                public void onMessage(final Message<byte[]> message) {
                    us.recordValue(us(cluster) - publishedUs[(int) message.number()]);
                }

                @Override
                public void onMissed(final NodeId from, final long atMost) {
                    missed.incrementAndGet();
                }
            });
        }
        for (int i = 1; i < publishedUs.length; i++) {
            publishedUs[i] = us(cluster);
            cluster.node("n0").messenger().publish(TOPIC, new byte[length]);
            cluster.run(Duration.ofMillis(1_000 / perSecond));
        }
        cluster.run(Duration.ofSeconds(5));
        final long lost = (long) (publishedUs.length - 1) * nodes - us.getTotalCount();
        final String what = String.format(
                Locale.ROOT, "publish %d B, %d a second, %d nodes, %.0f %% loss", length, perSecond, nodes, 100 * loss);
        print(what, us, ", missed " + Math.max(lost, missed.get()));
    }

    private static void answerAll(final VirtualCluster cluster) {
        cluster.nodes().forEach(node -> node.messenger().answer(ECHO, asked -> asked.answer(asked.value())));
    }

    private static void ask() {
        final VirtualCluster cluster = cluster(64, 0);
        answerAll(cluster);
        final Histogram us = new Histogram(3);
        for (int i = 0; i < 500; i++) {
            final long sinceUs = us(cluster);
            final NodeId member = NodeId.of("n" + (1 + i % 63));
            final CompletableFuture<String> answer =
                    cluster.node("n0").messenger().ask(member, ECHO, "question", Duration.ofSeconds(5));
            cluster.await("answer", answer::isDone, Duration.ofSeconds(5));
            us.recordValue(us(cluster) - sinceUs);
        }
        print("ask, 64 nodes", us, "");
    }

    private static void askADyingMember() {
        final Histogram us = new Histogram(3);
        final VirtualCluster cluster = cluster(10, 0);
        cluster.nodes().forEach(node -> node.messenger().answer(ECHO, asked -> {}));
        for (int i = 1; i < 9; i++) {
            final String member = "n" + i;
            final CompletableFuture<String> answer =
                    cluster.node("n0").messenger().ask(NodeId.of(member), ECHO, "question", Duration.ofMinutes(1));
            cluster.run(Duration.ofMillis(100 + 73 * i));
            final long sinceUs = us(cluster);
            cluster.crash(member);
            cluster.await("end", answer::isDone, Duration.ofMinutes(1));
            us.recordValue(us(cluster) - sinceUs);
            cluster.restart(member);
            cluster.await("back", () -> cluster.views().allSee(member, NodeStatus.UP), Duration.ofMinutes(1));
            cluster.run(Duration.ofSeconds(5));
        }
        print("ask of a member that is killed, until the question ends, 10 nodes", us, "");
    }

    private static void askAll() {
        final VirtualCluster cluster = cluster(1_000, 0.01);
        answerAll(cluster);
        final Histogram us = new Histogram(3);
        for (int i = 0; i < 3; i++) {
            final long sinceUs = us(cluster);
            final Answers<String> answers =
                    cluster.node("n" + i).messenger().askAll(ECHO, "question", Duration.ofSeconds(10));
            answers.forEach((member, answer) -> us.recordValue(us(cluster) - sinceUs));
            cluster.await("all", () -> answers.all().isDone(), Duration.ofSeconds(11));
            final long silent = answers.missing().values().stream()
                    .filter(NoAnswer.SILENT::equals)
                    .count();
            if (silent > 0) {
                System.out.println("silent: " + silent);
            }
            cluster.run(Duration.ofSeconds(2));
        }
        System.out.printf(Locale.ROOT, "askAll: 95 %% in %.1f ms%n", us.getValueAtPercentile(95) / US_PER_MS);
        print("askAll, 1,000 nodes, 1 % loss", us, "");
    }

    private static void spread() {
        final VirtualCluster cluster = cluster(100, 0.05);
        final Histogram us = new Histogram(3);
        for (int i = 0; i < 20; i++) {
            final long sinceUs = us(cluster);
            final VirtualNode node = cluster.node("n" + i);
            node.messenger().publish(TOPIC, new byte[USUAL_LENGTH]);
            final CompletableFuture<Boolean> all =
                    node.messenger().spread(Duration.ofSeconds(10)).reached(1);
            cluster.await("all", all::isDone, Duration.ofSeconds(11));
            us.recordValue(us(cluster) - sinceUs);
            cluster.run(Duration.ofMillis(500));
        }
        print("spread, 100 nodes, 5 % loss, until it is known of all", us, "");
    }
}
