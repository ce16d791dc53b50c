package io.gossip.memberlist.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.swim.SwimCluster;
import io.gossip.memberlist.swim.SwimCluster.Node;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackWriter;
import io.gossip.memberlist.wire.SwimKeyRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Members of serf in virtual time. */
class SerfSimulation {
    private static final class Agent implements SerfHandler {
        private final String name;
        private final List<String> heard = new ArrayList<>();
        private final SerfLayer layer;
        private final Node node;

        private Agent(final SwimCluster cluster, final String name) {
            this(cluster, name, SwimKeyRing.NONE);
        }

        private Agent(final SwimCluster cluster, final String name, final SwimKeyRing keys) {
            this.name = name;
            layer = new SerfLayer(Map.of("role", name), this, new Random(name.hashCode()));
            node = cluster.add(name, keys, layer);
        }

        @Override
        public void onJoin(final SwimMember member) {
            heard.add("join " + member.name() + " " + Tags.decode(member.meta()));
        }

        @Override
        public void onUpdate(final SwimMember member) {
            heard.add("update " + member.name() + " " + Tags.decode(member.meta()));
        }

        @Override
        public void onLeave(final SwimMember member, final boolean left) {
            heard.add((left ? "left " : "failed ") + member.name());
        }

        @Override
        public void onEvent(final String event, final Bytes payload) {
            heard.add(event + " " + payload.toText());
        }

        @Override
        public void onKeys(final SwimKeyRing keys) {
            heard.add("keys " + keys.keys());
        }

        @Override
        public Bytes onQuery(final String query, final Bytes payload) {
            return query.equals("silence") ? null : Bytes.ofText(name + " " + payload.toText());
        }
    }

    private final SwimCluster cluster = new SwimCluster(1);
    private final List<Agent> agents = new ArrayList<>();

    private void join(final int count) {
        for (int i = 0; i < count; i++) {
            agents.add(new Agent(cluster, "s" + i));
            if (i > 0) {
                agents.get(i).node.join(agents.get(0).node);
            }
        }
        cluster.runFor(Duration.ofSeconds(5));
    }

    private long countOf(final String words) {
        return agents.stream().filter(agent -> agent.heard.contains(words)).count();
    }

    @Test
    void shouldTellAnEventToAllOnce() {
        join(12);
        assertTrue(agents.get(3).layer.sendEvent("deploy", Bytes.ofText("1"), false));
        cluster.runFor(Duration.ofSeconds(3));
        for (final Agent agent : agents) {
            assertEquals(1, agent.heard.stream().filter("deploy 1"::equals).count(), agent.name);
        }
        assertFalse(agents.get(3).layer.sendEvent("deploy", Bytes.of(new byte[1_400]), false));
    }

    @Test
    void shouldNotTellOldEventsToWhoJoins() {
        join(2);
        agents.get(0).layer.sendEvent("early", Bytes.EMPTY, false);
        cluster.runFor(Duration.ofSeconds(5));
        final Agent late = new Agent(cluster, "late");
        late.node.join(agents.get(1).node);
        cluster.runFor(Duration.ofMinutes(2));
        agents.get(0).layer.sendEvent("late", Bytes.EMPTY, false);
        cluster.runFor(Duration.ofSeconds(5));
        assertFalse(late.heard.contains("early "), late.heard::toString);
        assertTrue(late.heard.contains("late "), late.heard::toString);
    }

    @Test
    void shouldGetAnAnswerOfEachMember() {
        join(6);
        final Map<String, Bytes> answers = new HashMap<>();
        agents.get(5).layer.sendQuery("who", Bytes.ofText("?"), 1_000_000_000L, cluster.nowNs(), answers::putAll);
        cluster.runFor(Duration.ofMillis(900));
        assertTrue(answers.isEmpty());
        cluster.runFor(Duration.ofMillis(200));
        assertEquals(6, answers.size());
        assertEquals(Bytes.ofText("s2 ?"), answers.get("s2"));
    }

    @Test
    void shouldTellNewTagsToAll() {
        join(4);
        agents.get(1).layer.setTags(Map.of("role", "new"));
        agents.get(1).node.swim().announce(cluster.nowNs());
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(3, countOf("update s1 {role=new}"));
    }

    /** Its own intent comes back to it: that is no reason to stay. */
    @Test
    void shouldHaveLeftForAllWhenItLeavesAndBeBackWhenItReturns() {
        join(5);
        agents.get(2).node.swim().leave(cluster.nowNs());
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(4, countOf("left s2"));
        assertEquals(0, countOf("failed s2"));

        agents.forEach(agent -> agent.heard.clear());
        final Agent back = new Agent(cluster, "s2");
        back.node.join(agents.get(0).node);
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(4, countOf("join s2 {role=s2}"));
        back.node.kill();
        cluster.runFor(Duration.ofSeconds(60));
        assertEquals(4, countOf("failed s2"));
    }

    /** However often that comes, from however many. */
    @Test
    void shouldDenyOnceThatItLeaves() {
        join(2);
        final Agent said = agents.get(1);
        final Bytes leave = SerfCodec.encode(new SerfMessage.LeaveIntent(1_000, "s1", false));
        for (int i = 0; i < 10; i++) {
            said.layer.onMessage(leave, cluster.nowNs());
        }
        final SerfMessage.State state = (SerfMessage.State) SerfCodec.decodeOrNull(said.layer.localState(false));
        assertEquals(1_001, state.statusTimes().get("s1"));
        assertEquals(1_002, state.time());
    }

    @Test
    void shouldNotReportAPrunedMemberUntilItJoinsAgain() {
        join(2);
        final SerfLayer layer = agents.get(0).layer;
        for (final boolean prunes : List.of(false, true)) {
            layer.onMessage(SerfCodec.encode(new SerfMessage.LeaveIntent(1_000, "s1", prunes)), cluster.nowNs());
            final SerfMessage.State state = (SerfMessage.State) SerfCodec.decodeOrNull(layer.localState(false));
            assertEquals(!prunes, state.statusTimes().containsKey("s1"));
        }
        layer.onMessage(SerfCodec.encode(new SerfMessage.JoinIntent(1_001, "s1")), cluster.nowNs());
        final SerfMessage.State state = (SerfMessage.State) SerfCodec.decodeOrNull(layer.localState(false));
        assertEquals(1_001, state.statusTimes().get("s1"));
    }

    @Test
    void shouldChangeKeysWhenAnOperatorAsksForIt() {
        final Bytes first = Bytes.of(new byte[16]);
        final Bytes second = Bytes.of(new byte[32]);
        final SwimKeyRing ring = new SwimKeyRing(List.of(first));
        final Agent asked = new Agent(cluster, "asked", ring);
        final Agent asking = new Agent(cluster, "asking", ring);
        asking.node.join(asked.node);
        ask(asking, "use-key", second);
        assertEquals(List.of(first), asked.node.swim().keys().keys());
        ask(asking, "install-key", second);
        ask(asking, "use-key", second);
        assertEquals(List.of(second, first), asked.node.swim().keys().keys());
        ask(asking, "remove-key", second);
        ask(asking, "remove-key", first);
        ask(asking, "install-key", Bytes.ofText("too short"));
        assertEquals(List.of(second), asked.node.swim().keys().keys());
        assertEquals(
                3,
                asked.heard.stream().filter(words -> words.startsWith("keys")).count());
    }

    private void ask(final Agent asking, final String query, final Bytes key) {
        final Bytes request =
                new MsgPackWriter().type(7).map(1).text("Key").bytes(key).toBytes();
        asking.layer.sendQuery("_serf_" + query, request, 1, cluster.nowNs(), answers -> {});
        cluster.runFor(Duration.ofSeconds(2));
    }

    @Test
    void shouldVoteForTheFirstOwnerOfAContestedName() {
        join(3);
        new Agent(cluster, "s0").node.join(agents.get(1).node);
        // Type 6, followed by {Addr: 10.0.0.1, Name: s0, Port: 7946}.
        final Bytes first =
                Bytes.of(HexFormat.of().parseHex("0683a441646472a40a000001a44e616d65a27330a4506f7274cd1f0a"));
        assertEquals(Map.of("s1", first, "s2", first), votesOn("s0"));
        assertEquals(
                Bytes.of(HexFormat.of().parseHex("06c0")), votesOn("unknown").get("s1"));
    }

    private Map<String, Bytes> votesOn(final String name) {
        final Map<String, Bytes> votes = new HashMap<>();
        agents.get(0)
                .layer
                .sendQuery("_serf_conflict", Bytes.ofText(name), 1_000_000_000L, cluster.nowNs(), votes::putAll);
        cluster.runFor(Duration.ofSeconds(2));
        return votes;
    }
}
