package io.gossip.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.monitoring.export.PeerViewReport;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ViewsJsonTest {
    private final Map<NodeId, CompletableFuture<String>> asked = new TreeMap<>();
    private int questions;
    private long nowNs = Long.MAX_VALUE - 1;

    /** Members of a cluster that nobody runs answer when the test says so. */
    private Gossiper cluster(final int count) {
        final Messenger messenger = (Messenger) Proxy.newProxyInstance(
                Messenger.class.getClassLoader(), new Class<?>[] {Messenger.class}, (proxy, method, arguments) -> {
                    questions++;
                    final CompletableFuture<String> answer = new CompletableFuture<>();
                    asked.put((NodeId) arguments[0], answer);
                    return answer;
                });
        return MadeUpCluster.with(MadeUpCluster.of(count, Instant.EPOCH), Map.of("messenger", messenger));
    }

    private ViewsJson of(final int count) {
        return new ViewsJson(cluster(count), () -> nowNs);
    }

    private static JsonNode read(final ViewsJson views) throws IOException {
        return new ObjectMapper().readTree(views.text(true));
    }

    private static String seen(final JsonNode json, final int row) {
        return json.get("rows").get(row).get("seen").toString();
    }

    private void answer(final int member, final String text) {
        asked.get(NodeId.of("shop-" + member)).complete(text);
    }

    private void pass(final Duration time) {
        nowNs += time.toNanos();
    }

    @Test
    void shouldAskEachOnceInTenSecondsAndOnlyWhileSomebodyReads() throws IOException {
        final ViewsJson views = of(3);
        assertEquals(0, questions);
        read(views);
        read(views);
        assertEquals(2, questions);
        answer(1, "\nsame");
        answer(2, "\nsame");
        pass(Duration.ofSeconds(10).minusNanos(1));
        assertEquals("[\"up\",\"up\",\"up\"]", seen(read(views), 1));
        assertEquals(2, questions);
        pass(Duration.ofNanos(1));
        read(views);
        assertEquals(4, questions);
    }

    /** What they said before would look like a disagreement. */
    @Test
    void shouldAskAgainSoonWhenThisNodeSeesAMemberOtherwise() {
        final PeerViewCache others = new PeerViewCache(cluster(3), () -> nowNs);
        final Map<NodeId, String> own = new TreeMap<>();
        for (int i = 0; i < 3; i++) {
            own.put(NodeId.of("shop-" + i), PeerViewReport.UP);
        }
        others.read(own);
        answer(1, "\nsame");
        answer(2, "\nsame");
        pass(Duration.ofSeconds(1));
        others.read(own);
        assertEquals(2, questions);
        final Map<NodeId, String> next = new TreeMap<>(own);
        next.put(NodeId.of("shop-2"), PeerViewReport.DOWN);
        others.read(next);
        assertEquals(3, questions, "the one that is left");
    }

    @Test
    void shouldShowNothingFromBeforeAPause() throws IOException {
        final ViewsJson views = of(2);
        read(views);
        answer(1, "10.0.0.1:80\nsame");
        assertEquals(1, read(views).get("heard").asInt());
        pass(Duration.ofMinutes(1));
        final JsonNode json = read(views);
        assertEquals(0, json.get("heard").asInt());
        assertEquals(1, json.get("silent").asInt());
        assertTrue(json.get("pages").isEmpty());
    }

    @Test
    void shouldTellWhichMemberSeesWhichOtherwise() throws IOException {
        final ViewsJson views = of(5);
        read(views);
        answer(1, "10.0.0.1:80\nup shop-0\nup shop-1\ndown shop-2\nup shop-3\nup <b>\n");
        asked.get(NodeId.of("shop-2")).completeExceptionally(new IllegalStateException("an older release"));
        answer(3, "javascript:alert(1)\nsame");
        answer(4, "\nsame\nsuspected shop-1");
        final JsonNode json = read(views);
        assertEquals(
                "[\"<b>\",\"shop-0\",\"shop-1\",\"shop-2\",\"shop-3\",\"shop-4\"]",
                json.get("columns").toString());
        assertEquals("[\"unknown\",\"up\",\"up\",\"up\",\"up\",\"up\"]", seen(json, 0));
        assertEquals("[\"up\",\"up\",\"up\",\"down\",\"up\",\"unknown\"]", seen(json, 1));
        assertEquals("[]", seen(json, 2), "not known");
        assertEquals("[]", seen(json, 3), "no such address");
        assertEquals("[\"\",\"up\",\"suspected\",\"up\",\"up\",\"up\"]", seen(json, 4), "nobody asked it for <b>");
        assertEquals(2, json.get("heard").asInt());
        assertEquals(2, json.get("silent").asInt());
        assertEquals(2, json.get("differing").asInt());
        assertEquals(
                "[{\"id\":\"shop-1\",\"link\":\"http://10.0.0.1:80/\"}]",
                json.get("pages").toString());
    }

    @Test
    void shouldShowOnlyThoseThatDisagreeInALargeClusterAndAskAFewAtATime() throws IOException {
        final ViewsJson views = of(500);
        read(views);
        assertEquals(PeerViewCache.AT_ONCE, questions);
        // Members 11, 108 … are down here, and 7, 120 … suspected.
        final String same = "\nsame" + notUp(11, 97, "down") + notUp(7, 113, "suspected");
        for (int i = 0; i < 10; i++) {
            asked.forEach((id, answer) -> answer.complete(
                    id.equals(NodeId.of("shop-1"))
                            ? same + "\ndown shop-2"
                            : id.equals(NodeId.of("shop-3")) ? "\nup shop-0" : same));
            read(views);
        }
        final JsonNode json = read(views);
        assertEquals(500 - 1 - 6, questions, "all that are not down");
        assertEquals(questions, json.get("heard").asInt());
        assertEquals(2, json.get("differing").asInt());
        assertEquals(List.of("shop-0", "shop-1", "shop-3"), json.get("rows").findValuesAsText("by"));
        assertEquals(PeerView.MAX_MEMBERS, json.get("columns").size());
    }

    private static String notUp(final int first, final int step, final String how) {
        final StringBuilder lines = new StringBuilder();
        for (int i = first; i < 500; i += step) {
            lines.append('\n').append(how).append(" shop-").append(i);
        }
        return lines.toString();
    }

    private static GossiperBuilder builder(final String id) {
        return Gossiper.node(id).bind("127.0.0.1:0").http("0");
    }

    private static Gossiper node(final String id) {
        return builder(id).expectedMembers(2).build();
    }

    private static JsonNode get(final Gossiper node, final String path) throws IOException {
        return new ObjectMapper()
                .readTree(WebClient.body(WebClient.get(node.httpAddress().orElseThrow(), path)));
    }

    /** Members do not list it, which would look like a disagreement. */
    @Test
    void shouldShowAnOnlookerTheMembersOnly() throws IOException {
        try (Gossiper member = builder("a").members("a").build();
                Gossiper onlooker = builder("b").members("a").onlooker().build()) {
            member.start();
            onlooker.start(member.address());
            JsonNode views = get(onlooker, "/views.json");
            while (views.get("heard").asInt() == 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                views = get(onlooker, "/views.json");
            }
            assertEquals("[\"a\"]", views.get("columns").toString());
            assertEquals(List.of("a", "b"), views.get("rows").findValuesAsText("by"));
            assertEquals(0, views.get("differing").asInt());
            final JsonNode cluster = get(onlooker, "/cluster.json");
            assertTrue(cluster.get("onlooker").asBoolean());
            assertEquals(List.of("a"), cluster.get("members").findValuesAsText("id"));
            assertFalse(get(member, "/cluster.json").get("onlooker").asBoolean());
            // All have the same number, or an alert says that they do not see the same members.
            for (final Gossiper node : List.of(member, onlooker)) {
                final String metrics = WebClient.get(node.httpAddress().orElseThrow(), "/metrics");
                assertTrue(metrics.contains("node=\"" + node.nodeId() + "\",state=\"up\"} 1\n"), metrics);
            }
        }
    }

    @Test
    void shouldHearRealMembersAndLinkToTheirPages() throws Exception {
        try (Gossiper a = node("a");
                Gossiper b = node("b")) {
            a.start();
            b.start(a.address());
            assertTrue(a.awaitStatus(NodeStatus.UP, Duration.ofSeconds(30)));
            assertTrue(b.awaitStatus(NodeStatus.UP, Duration.ofSeconds(30)));
            JsonNode json = new ObjectMapper().createObjectNode();
            while (json.findValuesAsText("link").isEmpty()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                json = get(a, "/views.json");
            }
            assertEquals(
                    "http://" + b.httpAddress().orElseThrow() + "/",
                    json.get("pages").get(0).get("link").asText());
            assertEquals("[\"up\",\"up\"]", seen(json, 1));
        }
    }
}
