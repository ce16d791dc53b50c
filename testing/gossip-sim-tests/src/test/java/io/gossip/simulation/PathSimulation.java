package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.ValueCodec;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Networks that let only some packets through, and tell nobody: values arrive all the same, and people are told. */
class PathSimulation {
    private static final StoreKey<String> LONG = StoreKey.utf8("long");
    private static final StoreKey<String> SHORT = StoreKey.utf8("short");
    /** In which people are to be told. */
    private static final Duration NEWS = Duration.ofSeconds(30);

    private static void forEachPair(final VirtualCluster cluster, final BiConsumer<String, String> action) {
        for (final VirtualNode from : cluster.nodes()) {
            for (final VirtualNode to : cluster.nodes()) {
                if (from != to) {
                    action.accept(from.id().value(), to.id().value());
                }
            }
        }
    }

    /** Those about paths. */
    private static Set<FindingCode> findings(final VirtualNode node) {
        return node.node().findings().stream()
                .map(Finding::code)
                .filter(Set.of(FindingCode.LONG_PACKETS_LOST, FindingCode.STREAMS_LOST)::contains)
                .collect(Collectors.toSet());
    }

    private static boolean allFind(final VirtualCluster cluster, final FindingCode code) {
        return cluster.nodes().stream().allMatch(node -> findings(node).equals(Set.of(code)));
    }

    private static boolean allFindNothing(final VirtualCluster cluster) {
        return cluster.nodes().stream().allMatch(node -> findings(node).isEmpty());
    }

    private static void awaitAgreement(final VirtualCluster cluster, final Duration limit) {
        cluster.await("all hold the same", cluster.views()::allHoldTheSame, limit);
    }

    @ParameterizedTest(name = "N = {0}")
    @ValueSource(ints = {2, 3, 12})
    void shouldCarryLongValuesInDatagramsWhereStreamsAreFiltered(final int nodes) {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(nodes));
        forEachPair(cluster, cluster::cutStreams);
        cluster.write("n0", LONG, "x".repeat(1_300));
        cluster.write("n0", SHORT, "behind it");
        cluster.await("all know why", () -> allFind(cluster, FindingCode.STREAMS_LOST), NEWS);
        cluster.await("the later write", () -> cluster.views().allHold("n0", SHORT, "behind it"), NEWS);
        cluster.write("n1", LONG, "x".repeat(60_000));
        awaitAgreement(cluster, NEWS);

        forEachPair(cluster, cluster::mendStreams);
        cluster.await("nothing is wrong any more", () -> allFindNothing(cluster), Duration.ofMinutes(2));
    }

    @ParameterizedTest(name = "for {0} s after the finding")
    @ValueSource(ints = {0, 9, 18, 27})
    void shouldEndTheFindingWithinSecondsWhenStreamsWereLostOnlyBriefly(final int seconds) {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(2));
        forEachPair(cluster, cluster::cutStreams);
        cluster.write("n0", LONG, "x".repeat(1_300));
        cluster.await(
                "n0 reports the fault", () -> !findings(cluster.node("n0")).isEmpty(), NEWS);
        cluster.run(Duration.ofSeconds(seconds));

        forEachPair(cluster, cluster::mendStreams);
        cluster.await("the finding has ended", () -> allFindNothing(cluster), Duration.ofSeconds(5));
    }

    /** The value is too long for fragments, so it waits until the reliable lane is tested again. */
    @ParameterizedTest(name = "partition of {0} s")
    @ValueSource(ints = {10, 30})
    void shouldUseStreamsAgainWhenAPartitionHasInterruptedTheirTests(final int seconds) {
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(2)
                .storeLimits(StoreLimits.defaults().withMaxValueLength(200_000)));
        forEachPair(cluster, cluster::cutStreams);
        cluster.write("n0", LONG, "x".repeat(1_300));
        cluster.await(
                "n0 reports the fault", () -> !findings(cluster.node("n0")).isEmpty(), NEWS);
        cluster.partition("n0");
        cluster.run(Duration.ofSeconds(seconds));

        cluster.heal();
        forEachPair(cluster, cluster::mendStreams);
        cluster.write("n0", LONG, "x".repeat(150_000));

        awaitAgreement(cluster, Duration.ofSeconds(10));
    }

    /** Eight faulty paths are the most that a node rechecks, and it keeps the verdicts about those that have left for a minute. */
    @Test
    @Tag("long")
    void shouldKeepDatagramsShortWhenManyMembersWithoutStreamsHaveJustLeft() {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(14));
        final Question<String, String> echo = Question.of("echo", ValueCodec.utf8(), ValueCodec.utf8());
        cluster.nodes().forEach(node -> node.messenger().answer(echo, asked -> asked.answer("")));
        final Messenger caller = cluster.node("n0").messenger();
        final List<NodeId> filtered =
                IntStream.range(2, 14).mapToObj(i -> NodeId.of("n" + i)).toList();
        filtered.forEach(peer -> cluster.cutStreams("n0", peer.value()));
        filtered.forEach(peer -> cluster.cutStreams(peer.value(), "n0"));
        for (int second = 0; second < 40; second++) {
            caller.askEach(filtered, echo, "x".repeat(20_000), Duration.ofSeconds(5));
            cluster.run(Duration.ofSeconds(1));
        }
        filtered.forEach(peer -> cluster.leave(peer.value()));
        cluster.run(Duration.ofSeconds(5));

        cluster.narrow("n0", "n1", 1_232);
        cluster.narrow("n1", "n0", 1_232);
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int second = 0; second < 30; second++) {
            answers.add(caller.ask(NodeId.of("n1"), echo, "x".repeat(1_230), Duration.ofSeconds(2)));
            cluster.run(Duration.ofSeconds(1));
        }

        assertTrue(answers.stream().skip(15).noneMatch(CompletableFuture::isCompletedExceptionally));
    }

    /** Most tunnels carry no less than what IPv6 asks for: 1,280 bytes, headers included. */
    @ParameterizedTest(name = "N = {0}")
    @ValueSource(ints = {2, 3, 12})
    @Tag("long")
    void shouldSendShorterPacketsWhereLongOnesGetLost(final int nodes) {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(nodes));
        forEachPair(cluster, (from, to) -> cluster.narrow(from, to, 1_232));
        // Two of them fit a packet, and together with its headers none that gets through.
        for (int i = 0; i < 8; i++) {
            cluster.write("n0", StoreKey.utf8("key-" + i), "x".repeat(600));
        }
        cluster.write("n1", LONG, "x".repeat(5_000));
        cluster.await("all know why", () -> allFind(cluster, FindingCode.LONG_PACKETS_LOST), NEWS);
        awaitAgreement(cluster, NEWS);

        cluster.heal();
        cluster.await("nothing is wrong any more", () -> allFindNothing(cluster), Duration.ofMinutes(2));
    }

    /** As a tunnel between regions. That answers to long packets stay out there is no sign of a full link. */
    @ParameterizedTest(name = "N = {0}")
    @ValueSource(ints = {2, 12})
    @Tag("long")
    void shouldSendShorterPacketsAlsoToMembersThatAreFar(final int nodes) {
        for (int seed = 0; seed < 5; seed++) {
            final VirtualCluster cluster = settled(VirtualCluster.builder()
                    .nodes(nodes)
                    .seed(seed)
                    .link(LinkModel.lan().withLatency(Duration.ofMillis(40), Duration.ofMillis(48))));
            cluster.run(Duration.ofSeconds(30));
            forEachPair(cluster, (from, to) -> cluster.narrow(from, to, 1_232));
            cluster.write("n0", LONG, "x".repeat(5_000));
            cluster.write("n0", SHORT, "behind it");
            cluster.write("n1", LONG, "x".repeat(5_000));
            awaitAgreement(cluster, NEWS);
            cluster.await("all know why", () -> allFind(cluster, FindingCode.LONG_PACKETS_LOST), NEWS);
            // More paths are due for another check than a node checks at a time. A node that spins meanwhile fails the
            // run.
            cluster.run(Duration.ofSeconds(90));
            assertTrue(allFind(cluster, FindingCode.LONG_PACKETS_LOST), "for as long as it is so, seed " + seed);
        }
    }

    /** Fragments are short datagrams, so neither fault delays a value of a few packets. */
    @ParameterizedTest(name = "N = {0}")
    @ValueSource(ints = {2, 3, 12})
    void shouldDeliverALargeValueAtOnceWhereStreamsAreFilteredAndLongPacketsGetLost(final int nodes) {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(nodes));
        forEachPair(cluster, cluster::cutStreams);
        forEachPair(cluster, (from, to) -> cluster.narrow(from, to, 1_232));

        cluster.write("n0", LONG, "x".repeat(1_300));
        cluster.write("n0", SHORT, "behind it");
        cluster.write("n1", LONG, "x".repeat(5_000));
        awaitAgreement(cluster, Duration.ofSeconds(1));

        for (int i = 0; i < 8; i++) {
            cluster.write("n0", StoreKey.utf8("key-" + i), "x".repeat(600));
        }
        awaitAgreement(cluster, NEWS);
    }

    /** What is too long for parts is told, and does not take others along. */
    @Test
    @Tag("long")
    void shouldTellOfValuesThatDoNotGetThrough() {
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(3)
                .configure(config -> config.limits(StoreLimits.defaults().withMaxValueLength(200_000))));
        forEachPair(cluster, cluster::cutStreams);
        cluster.write("n0", LONG, "x".repeat(200_000));
        cluster.write("n1", SHORT, "of another");
        cluster.await("all know why", () -> allFind(cluster, FindingCode.STREAMS_LOST), NEWS);
        assertTrue(cluster.views().allHold("n1", SHORT, "of another"));
        cluster.run(Duration.ofMinutes(3));
        assertTrue(allFind(cluster, FindingCode.STREAMS_LOST), "for as long as it is so");
    }

    /**
     * At 20 % loss, all eight long pings of a check go unanswered once in 3,500 checks. About as rarely, retransmissions delay its
     * reliable message beyond the timeout. These clusters make about 160 checks, so chance explains up to two mistakes.
     */
    @Test
    @Tag("long")
    void shouldNotTakeLossForAFilter() {
        final Set<Integer> mistaken = new TreeSet<>();
        for (int seed = 0; seed < 10; seed++) {
            final VirtualCluster cluster = settled(VirtualCluster.builder()
                    .nodes(8)
                    .seed(seed)
                    .link(LinkModel.lan().withLoss(0.2)));
            for (int second = 0; second < 60; second++) {
                cluster.write("n" + second % 8, LONG, second + "x".repeat(3_000));
                cluster.run(Duration.ofSeconds(1));
                if (!allFindNothing(cluster)) {
                    mistaken.add(seed);
                }
            }
        }
        assertTrue(mistaken.size() <= 2, "seeds=" + mistaken);
    }

    @Test
    void shouldFindNoFaultWhenAConnectionTakesSeconds() {
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(2)
                .intervals(GossipIntervals.lan()
                        .withProbeInterval(Duration.ofSeconds(10))
                        .withProbeTimeout(Duration.ofSeconds(8)))
                .link(LinkModel.fixed(Duration.ofMillis(3_200))));
        cluster.run(Duration.ofMinutes(1));
        cluster.write("n0", LONG, "x".repeat(5_000));

        assertEquals(Optional.empty(), cluster.runUntil(() -> !allFindNothing(cluster), Duration.ofMinutes(3)));
    }

    /** Long packets that are sent along with the short ping delay its ack on a slow machine, which would look like congestion. */
    @Test
    void shouldSendNoLongPingUntilTheShortOneIsAnswered() {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(2));
        cluster.write("n0", LONG, "x".repeat(5_000));
        cluster.run(Duration.ofMillis(4_900));
        final long before = cluster.traffic("n0", Lane.RELIABLE).bytesSent();

        cluster.pause("n1");
        cluster.run(Duration.ofMillis(300));
        assertTrue(cluster.traffic("n0", Lane.RELIABLE).bytesSent() - before < 1_000);

        cluster.resume("n1");
        cluster.run(Duration.ofMillis(300));
        assertTrue(cluster.traffic("n0", Lane.RELIABLE).bytesSent() - before > 9_000);
    }

    @Test
    void shouldCheckThePathLaterWhenItIsCongestedAtFirst() {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(Regions.ids(2, 2)).link(LinkModel.fixed(Duration.ofMillis(40))));
        final Regions regions = Regions.connect(cluster, LinkModel.fixed(Duration.ofMillis(40)));
        cluster.run(Duration.ofSeconds(10));
        forEachPair(cluster, (from, to) -> cluster.narrow(from, to, 1_232));
        cluster.write("r0/n0", LONG, "x".repeat(5_000));
        awaitAgreement(cluster, Duration.ofSeconds(2));

        regions.fill();
        cluster.run(Duration.ofSeconds(20));
        assertTrue(allFindNothing(cluster));
        regions.relieve();

        cluster.await("both report the fault", () -> allFind(cluster, FindingCode.LONG_PACKETS_LOST), NEWS);
    }

    @Test
    void shouldCheckAnotherPathWhileTheFirstStaysCongested() {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes("r0/n0", "r0/n1", "r1/n0").start();
        final Regions regions = Regions.connect(cluster, LinkModel.fixed(Duration.ofMillis(40)));
        cluster.run(Duration.ofSeconds(20));
        cluster.write("r1/n0", LONG, "x".repeat(5_000));
        awaitAgreement(cluster, Duration.ofSeconds(2));
        regions.fill();
        cluster.run(Duration.ofSeconds(90));

        cluster.narrow("r0/n0", "r0/n1", 1_232);
        cluster.narrow("r0/n1", "r0/n0", 1_232);
        cluster.write("r0/n0", LONG, "x".repeat(5_000));

        cluster.await(
                "both report the fault",
                () -> Stream.of("r0/n0", "r0/n1")
                        .noneMatch(id -> findings(cluster.node(id)).isEmpty()),
                NEWS);
    }

    @Test
    void shouldFindNoFaultWhenAnOutageBeginsDuringTheCheck() {
        for (int millis = 5_000; millis < 5_500; millis += 50) {
            final VirtualCluster cluster =
                    settled(VirtualCluster.builder().nodes(2).link(LinkModel.fixed(Duration.ofMillis(40))));
            cluster.run(Duration.ofSeconds(10));
            cluster.write("n0", LONG, "x".repeat(5_000));
            cluster.run(Duration.ofMillis(millis));
            cluster.partition("n1");
            cluster.run(Duration.ofMillis(2_500));
            cluster.heal();
            cluster.run(Duration.ofSeconds(10));
            assertTrue(allFindNothing(cluster), "millis=" + millis);
        }
    }
}
