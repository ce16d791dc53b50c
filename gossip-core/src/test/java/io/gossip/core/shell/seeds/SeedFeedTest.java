package io.gossip.core.shell.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeConfig;
import io.gossip.NodeStatus;
import io.gossip.SeedSource;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.address.OwnAddress;
import io.gossip.spi.address.IpLiteral;
import io.gossip.spi.address.NameService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In virtual time; the threads that ask are this test's. */
class SeedFeedTest {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final NodeAddress OWN = Cluster.address(0);

    private final RecordingTransport transport = new RecordingTransport(OWN);
    private final NodeMemory memory = NodeMemory.create(
            NodeConfig.builder(Cluster.id(0)).clusterId("orders").build(), 1_000, OWN, new Random(5), () -> 1_000_000);
    private final GossipNode node = GossipNode.create(memory, transport, new Random(6), event -> {}, () -> {});
    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final List<Long> asked = new ArrayList<>();
    private Set<NodeAddress> known = Set.of();
    private IOException failure;
    private long nowNs = MINUTE_NS;

    private final SeedSource source = new SeedSource() {
        @Override
        public Set<NodeAddress> seeds() throws IOException {
            asked.add(nowNs);
            if (failure != null) {
                throw failure;
            }
            return known;
        }

        @Override
        public String toString() {
            return "pods:7946";
        }
    };

    private SeedFeed feed(final SeedSource... sources) {
        final SeedFeed feed = new SeedFeed(
                List.of(sources), new OwnAddress(OWN, Optional.empty()), memory, threads::add, new Random(7));
        memory.declarations().addNode(Cluster.id(1), NodeStatus.DOWN, true, "");
        node.start(nowNs, List.of());
        feed.begin();
        return feed;
    }

    /** Runs the node, with threads that answer at once. */
    private void runFor(final SeedFeed feed, final long spanNs) {
        final long endNs = nowNs + spanNs;
        while (nowNs < endNs) {
            while (!threads.isEmpty()) {
                threads.remove().run();
            }
            feed.run(node, nowNs);
            node.doWork(nowNs);
            nowNs = Math.max(nowNs + 1, Math.min(feed.deadlineNs(), node.nextDeadlineNs()));
        }
    }

    private Set<NodeAddress> joined() {
        final Set<NodeAddress> joined = new TreeSet<>();
        for (final Sent sent : transport.take()) {
            if (!Packets.all(List.of(sent), Heard.Join.class).isEmpty()) {
                joined.add(sent.destination());
            }
        }
        return joined;
    }

    private List<Finding> findings() {
        return memory.findings().stream()
                .filter(finding -> finding.code() == FindingCode.SEEDS_NOT_FOUND)
                .toList();
    }

    @Test
    void shouldAskEveryFiveSecondsWhileSomebodyIsMissingAndElseEveryThirty() {
        final SeedFeed feed = feed(source);
        runFor(feed, 10 * MINUTE_NS);
        assertTrue(asked.size() > 110 && asked.size() < 130, "asked=" + asked.size());
        for (int i = 2; i < asked.size(); i++) {
            final long pauseMs = (asked.get(i) - asked.get(i - 1)) / Cluster.MS;
            assertTrue(pauseMs >= 4_000 && pauseMs <= 6_000, "pauseMs=" + pauseMs);
        }
        memory.declarations().updateNodeStatus(Cluster.id(1), NodeStatus.UP);
        asked.clear();
        runFor(feed, 10 * MINUTE_NS);
        assertTrue(asked.size() > 15 && asked.size() < 25, "asked=" + asked.size());
    }

    @Test
    void shouldContactWhoeverIsFoundButItself() {
        final SeedFeed feed = feed(source);
        runFor(feed, MINUTE_NS);
        assertEquals(Set.of(), joined());
        known = Set.of(OWN, Cluster.address(1));
        runFor(feed, TimeUnit.SECONDS.toNanos(7));
        assertEquals(Set.of(Cluster.address(1)), joined());
    }

    @Test
    void shouldGoOnWithWhatWasFoundWhenASourceFailsAndSayWhy() {
        known = Set.of(Cluster.address(1));
        final SeedFeed feed = feed(source);
        runFor(feed, MINUTE_NS);
        assertEquals(List.of(), findings());
        failure = new IOException("no answer");
        joined();
        runFor(feed, 20 * MINUTE_NS);
        assertEquals(Set.of(Cluster.address(1)), joined());
        assertEquals(1, findings().size());
        final String fact = findings().get(0).fact();
        assertEquals("\"pods:7946\" cannot be queried: IOException: no answer", fact);
        failure = null;
        runFor(feed, MINUTE_NS);
        assertEquals(List.of(), findings());
    }

    @Test
    void shouldSayThatNobodyButItselfIsListed() {
        known = Set.of(OWN);
        final SeedFeed feed = feed(source);
        runFor(feed, MINUTE_NS);
        assertTrue(findings().get(0).fact().contains("no address but this node's"), findings()::toString);
        assertTrue(findings().get(0).remedy().contains("publishNotReadyAddresses"), findings()::toString);
        memory.declarations().updateNodeStatus(Cluster.id(1), NodeStatus.UP);
        runFor(feed, TimeUnit.SECONDS.toNanos(7));
        assertEquals(List.of(), findings(), "whoever is expected is there");
    }

    /** The name of a service in a cluster that has IPv6 only. */
    @Test
    void shouldNameTheBindAddressWhereNoneIsOfItsFamily() {
        known = Set.of(new NodeAddress("fd77::1", 7_946));
        final SeedFeed feed = feed(source);
        runFor(feed, MINUTE_NS);
        final String fact = findings().get(0).fact();
        assertTrue(fact.endsWith("has no address that this node can reach, since it is bound to " + OWN), fact);
        assertTrue(findings().get(0).remedy().contains("set bind to [::]"), findings()::toString);
    }

    @Test
    void shouldNotMindItsOwnPlaceInAListOfAll() {
        final SeedFeed feed = feed(() -> Set.of(OWN), () -> Set.of(Cluster.address(1)));
        runFor(feed, MINUTE_NS);
        assertEquals(List.of(), findings());
    }

    /** Addresses are used again: two clusters that nobody has named become one. */
    @Test
    void shouldWarnOfAClusterWithoutANameThatOthersCanReach() {
        assertEquals(List.of(FindingCode.DEFAULT_CLUSTER), warningsOf("default", OWN));
        assertEquals(List.of(), warningsOf("orders", OWN));
        assertEquals(List.of(), warningsOf("default", NodeAddress.parse("127.0.0.1:7946")));
    }

    private static List<FindingCode> warningsOf(final String clusterId, final NodeAddress bind) {
        final NodeMemory own = NodeMemory.create(
                NodeConfig.builder(Cluster.id(0)).clusterId(clusterId).build(),
                1_000,
                bind,
                new Random(5),
                () -> 1_000_000);
        final GossipNode started =
                GossipNode.create(own, new RecordingTransport(bind), new Random(6), event -> {}, () -> {});
        started.start(MINUTE_NS, List.of());
        new SeedFeed(List.of(Set::of), new OwnAddress(bind, Optional.empty()), own, task -> {}, new Random(7))
                .run(started, MINUTE_NS);
        return own.findings().stream().map(Finding::code).toList();
    }

    /** The JDK words it differently while it remembers the answer; a service without ready pods is no name at all. */
    @Test
    void shouldSayTheSameOfAnUnknownHostEachTime() {
        failure = new UnknownHostException("pods: Name or service not known");
        final SeedFeed feed = feed(source);
        runFor(feed, MINUTE_NS);
        final List<Finding> first = findings();
        assertTrue(first.get(0).remedy().contains("publishNotReadyAddresses"), first::toString);
        failure = new UnknownHostException("pods");
        runFor(feed, MINUTE_NS);
        assertEquals(first, findings());
    }

    /** Each call has a thread to itself: who never comes back is not called again, and holds up nobody. */
    @Test
    void shouldAskOthersWhileOneBlocks() {
        final List<Long> calls = new ArrayList<>();
        final SeedFeed feed = feed(source, () -> Set.of());
        final Runnable first = threads.remove();
        threads.clear();
        for (int i = 0; i < 20; i++) {
            feed.run(node, nowNs);
            calls.add((long) threads.size());
            threads.clear();
            nowNs += TimeUnit.SECONDS.toNanos(6);
        }
        assertEquals(0L, calls.get(19), "both are still at their first call");
        assertFalse(feed.hasAnswered());
        final List<String> facts = findings().stream().map(Finding::fact).toList();
        assertEquals(List.of("\"pods:7946\" has not answered yet", "\"seeds(…)\" has not answered yet"), facts);
        first.run();
        nowNs += TimeUnit.SECONDS.toNanos(6);
        feed.run(node, nowNs);
        assertEquals(1, threads.size(), "the one that came back");
    }

    @Test
    void shouldContactEachAddressOfARangeBeforeTheNextNameResolves() {
        assertContactsEarly(new NameSeeds().open("shop-[0-2]:" + OWN.port()));
    }

    @Test
    void shouldContactEachAddressOfAFileBeforeTheNextNameResolves(@TempDir final Path folder) throws IOException {
        final Path file = Files.writeString(folder.resolve("seeds"), "shop-[0-2]:" + OWN.port());
        assertContactsEarly(new FileSeeds().open(file.toString()));
    }

    @Test
    void shouldPassTheAddressesOfARunningLookupToARestartedNode() {
        final NodeAddress peer = new NodeAddress("10.9.9.9", OWN.port());
        final AtomicReference<SeedFeed> feed = new AtomicReference<>();
        final List<Integer> results = new ArrayList<>();
        final NameService names = host -> {
            if (host.equals("shop-1")) {
                results.add(feed.get().run(node, nowNs));
                results.add(feed.get().run(node, nowNs));
                feed.get().begin();
                results.add(feed.get().run(node, nowNs));
            }
            return new InetAddress[] {IpLiteral.parseOrNull(peer.host())};
        };
        final List<SeedSource> range = List.of(new NameSeeds().open("shop-[0-1]:" + OWN.port()));
        feed.set(
                new SeedFeed(range, new OwnAddress(OWN, Optional.empty()), names, memory, threads::add, new Random(7)));
        node.start(nowNs, List.of());
        feed.get().begin();
        threads.remove().run();

        assertEquals(List.of(1, 0, 1), results);
        assertTrue(threads.isEmpty(), "the restart begins no second lookup");
        assertTrue(feed.get().hasAnswered());
    }

    /** Each name takes five seconds. The first is this node, the second is a peer, and the third is unknown. */
    private void assertContactsEarly(final SeedSource range) {
        final NodeAddress peer = new NodeAddress("10.9.9.9", OWN.port());
        final AtomicReference<SeedFeed> feed = new AtomicReference<>();
        final List<Set<NodeAddress>> contacted = new ArrayList<>();
        final List<Boolean> answered = new ArrayList<>();
        final NameService names = host -> {
            runFor(feed.get(), TimeUnit.SECONDS.toNanos(5));
            contacted.add(joined());
            answered.add(feed.get().hasAnswered());
            if (host.equals("shop-2")) {
                throw new UnknownHostException(host);
            }
            return new InetAddress[] {IpLiteral.parseOrNull(host.equals("shop-0") ? OWN.host() : peer.host())};
        };
        feed.set(new SeedFeed(
                List.of(range), new OwnAddress(OWN, Optional.empty()), names, memory, threads::add, new Random(7)));
        node.start(nowNs, List.of());
        feed.get().begin();
        threads.remove().run();
        assertEquals(List.of(Set.of(), Set.of(), Set.of(peer)), contacted);
        assertEquals(List.of(false, false, false), answered);
        assertTrue(feed.get().hasAnswered());
        assertEquals(Set.of(OWN, peer), feed.get().all());
    }
}
