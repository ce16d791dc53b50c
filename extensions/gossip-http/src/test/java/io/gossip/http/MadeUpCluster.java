package io.gossip.http;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.GossipListener;
import io.gossip.Gossiper;
import io.gossip.Incarnation;
import io.gossip.Messenger;
import io.gossip.NodeAddress;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.PeerLink;
import io.gossip.QuorumStatus;
import io.gossip.StoreKey;
import io.gossip.core.monitoring.export.PeerViewReport;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A node that shows a cluster nobody runs: its store is real, its view and health are made up. To look at the page with it in a browser,
 * run {@link #main}.
 */
final class MadeUpCluster {
    private MadeUpCluster() {}

    /** @param arguments port, and how many members */
    public static void main(final String... arguments) throws InterruptedException {
        final Gossiper silent = of(Integer.parseInt(arguments[1]), Instant.now());
        final Gossiper node = with(silent, Map.of("messenger", othersOf(silent)));
        final NodeAddress address = NodeAddress.parse("127.0.0.1:" + arguments[0]);
        System.out.println("http://" + new JdkHttpProvider().open(node, address).address() + "/");
        Thread.currentThread().join();
    }

    /**
     * @param count how many members, of whom some are in trouble where there are more than ten
     * @param now by the wall clock
     * @return the first of them
     */
    static Gossiper of(final int count, final Instant now) {
        final Gossiper real = Gossiper.builder()
                .nodeId(id(0))
                .clusterId("shop")
                .bind("127.0.0.1:7946")
                .build();
        final Map<NodeId, NodeUpdate> declared = new HashMap<>();
        final Map<NodeId, NodeInfo> records = new HashMap<>();
        final Map<NodeId, ClusterView.Member> members = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            final NodeId id = id(i);
            declared.put(id, new NodeUpdate(Optional.of(address(i)), true, "zone-" + i % 3));
            members.put(id, member(i, count > 10, now));
            if (i > 0) {
                records.put(id, said(id, i, now));
            }
        }
        real.updateSelf(
                StoreKey.utf8("gossip.duties"),
                "offer 16 orders\noffer 1 report\nhold:9:" + (now.toEpochMilli() - 180_000) + " 0-6,9 orders\n");
        real.updateSelf(StoreKey.utf8("gossip.place:accounts"), "2000 zone=eu-0");
        real.updateCluster(declared);
        real.update(records);
        final int up = (int) members.values().stream()
                .filter(member -> member.status() == NodeStatus.UP)
                .count();
        final QuorumStatus quorum = new QuorumStatus(true, count, count / 2 + 1, up, Map.of());
        final ClusterView view = new ClusterView(1, id(0), NodeStatus.UP, members, quorum);
        return with(real, Map.of("view", view, "health", health(up < count)));
    }

    private static NodeHealth health(final boolean hasProblems) {
        return hasProblems
                ? new NodeHealth(
                        true,
                        true,
                        "Ready, but shop-7 fails again and again; look at its network.",
                        List.of(
                                new NodeHealth.Problem(
                                        "flapping", "shop-7 fails again and again", "look at its network"),
                                new NodeHealth.Problem(
                                        "datagrams-lost",
                                        "datagrams to shop-13 <b>get lost</b>",
                                        "let UDP through to port 7946")))
                : new NodeHealth(true, true, "Ready.", List.of());
    }

    /** @param answers in place of the node's own, by method */
    static Gossiper with(final Gossiper node, final Map<String, Object> answers) {
        return (Gossiper) Proxy.newProxyInstance(
                Gossiper.class.getClassLoader(), new Class<?>[] {Gossiper.class}, (proxy, method, arguments) -> {
                    if (answers.containsKey(method.getName())) {
                        return answers.get(method.getName());
                    }
                    if (method.getName().equals("subscribe")) {
                        events().forEach(((GossipListener) arguments[0])::onEvent);
                    }
                    try {
                        return method.invoke(node, arguments);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** The others answer as this node would; but for one that sees another one otherwise, and one of an older release. */
    private static Messenger othersOf(final Gossiper node) {
        return (Messenger) Proxy.newProxyInstance(
                Messenger.class.getClassLoader(), new Class<?>[] {Messenger.class}, (proxy, method, arguments) -> {
                    final Map<NodeId, String> seen = new TreeMap<>(PeerViewReport.of(node.view()));
                    if (arguments[0].equals(id(2))) {
                        seen.put(id(3), PeerViewReport.SUSPECTED);
                    }
                    return arguments[0].equals(id(4))
                            ? CompletableFuture.failedFuture(new IllegalStateException("an older release"))
                            : CompletableFuture.completedFuture(PeerViewReport.answer(
                                    Optional.of(NodeAddress.parse("0.0.0.0:8080")),
                                    seen,
                                    (String) arguments[2],
                                    Integer.MAX_VALUE));
                });
    }

    private static List<GossipEvent> events() {
        return List.of(
                new GossipEvent.MemberJoined(id(1), Incarnation.NONE, address(1)),
                new GossipEvent.QuorumChanged(id(0), new QuorumStatus(true, 3, 2, 2, Map.of())),
                new GossipEvent.PeerStatusChanged(id(1), NodeStatus.INVALID, NodeStatus.UP),
                new GossipEvent.SelfStatusChanged(id(0), NodeStatus.NOT_IN_QUORUM, NodeStatus.UP),
                new GossipEvent.MemberSuspected(id(2), Incarnation.NONE, Optional.of(id(1))),
                new GossipEvent.MemberRefuted(id(2), Incarnation.NONE),
                new GossipEvent.PeerStatusChanged(id(2), NodeStatus.UP, NodeStatus.SUSPECT_DOWN));
    }

    private static NodeId id(final int i) {
        return NodeId.of("shop-" + i);
    }

    private static NodeAddress address(final int i) {
        return NodeAddress.parse("10.42." + i / 250 + "." + (i % 250 + 2) + ":7946");
    }

    private static NodeInfo said(final NodeId id, final int i, final Instant now) {
        final Map<String, NodeInfo.Entry> entries = Map.of(
                "gossip.place:accounts",
                entry(4, "1000 zone=eu-" + i % 3),
                "gossip.service:" + (i % 4 == 0 ? "billing" : "orders"),
                entry(5, (i % 9 == 4 ? "draining" : "up") + " https 8443 zone=eu-" + i % 3 + " version=2." + i % 2),
                "http",
                entry(1, "10.42.0." + i % 250 + ":8080"),
                "role",
                entry(2, i % 5 == 0 ? "<i>primary</i>" : "replica"),
                "load",
                entry(3, Integer.toString(i % 7)));
        return new NodeInfo(id, new Generation(1, 1), 5, 0, entries, NodeStatus.UP, true, "", Optional.empty(), now);
    }

    private static NodeInfo.Entry entry(final int version, final String text) {
        return NodeInfo.Entry.of(version, text.getBytes(StandardCharsets.UTF_8));
    }

    private static ClusterView.Member member(final int i, final boolean hasTrouble, final Instant now) {
        final boolean isDown = hasTrouble && i % 97 == 11;
        final boolean isSuspected = hasTrouble && i % 113 == 7;
        final boolean isSelf = i == 0;
        final Duration trip = Duration.ofNanos(180_000 + 40_000L * (i * 37 % 50));
        final PeerLink link = hasTrouble && i % 150 == 13
                ? new PeerLink(PeerLink.State.RELIABLE_ONLY, Optional.empty(), Optional.empty())
                : new PeerLink(PeerLink.State.DATAGRAMS, Optional.of(trip), Optional.of(Duration.ofMillis(100)));
        return new ClusterView.Member(
                id(i),
                isDown ? NodeStatus.DOWN : NodeStatus.UP,
                Incarnation.NONE,
                Optional.of(address(i)),
                true,
                "zone-" + i % 3,
                isSuspected,
                now.minusSeconds(i * 700L),
                isDown ? NodeStatus.DOWN : NodeStatus.UP,
                isSelf ? PeerLink.UNKNOWN : link);
    }
}
