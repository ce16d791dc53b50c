package io.gossip.it.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.PrintingProcess;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A member of ours among three agents of serf. Each test has a network of its own, and mostly waits. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("full")
@Isolated("a starved process would be declared DOWN")
class SerfIT {
    private static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final String NEXT_KEY = "/+7dzLuqmYh3ZlVEMyIRAA==";
    private static final String JOIN = "EventMemberJoin: jvm";
    private static final String FAILED = "EventMemberFailed: ";
    private static final String LEFT = "EventMemberLeave: jvm";

    private static List<PrintingProcess> launchAgents(final SerfCluster cluster) {
        return IntStream.rangeClosed(1, 3).mapToObj(cluster::launchAgent).toList();
    }

    private static PrintingProcess launchJvm(final SerfCluster cluster, final List<PrintingProcess> agents) {
        agents.get(0).await("EventMemberJoin: a2");
        agents.get(0).await("EventMemberJoin: a3");
        final PrintingProcess jvm = cluster.launchJvm();
        jvm.await("joined 1");
        agents.forEach(agent -> agent.await(JOIN));
        for (final String name : List.of("a1", "a2", "a3")) {
            jvm.await("join " + name);
        }
        return jvm;
    }

    private static void assertShown(final String status, final SerfCluster cluster) {
        for (final int agent : new int[] {1, 2}) {
            final String members = cluster.ask(agent, "members");
            assertTrue(members.lines().anyMatch(line -> line.matches("jvm .* " + status + " .*role=java.*")), members);
        }
    }

    @Test
    void shouldTalkToAgentsChangeKeysMissWhoIsKilledAndLeave() {
        try (SerfCluster cluster = SerfCluster.createOrSkip(KEY)) {
            final List<PrintingProcess> agents = launchAgents(cluster);
            final PrintingProcess jvm = launchJvm(cluster, agents);
            assertShown("alive", cluster);

            cluster.tellJvm("event deploy 42");
            agents.forEach(agent -> agent.await("user-event: deploy"));
            cluster.ask(2, "event", "restart", "now");
            jvm.await("event restart now");
            cluster.tellJvm("query load x");
            for (final String name : List.of("a1", "a2", "a3")) {
                jvm.await(name + "=" + SerfCluster.AGENT_ANSWER + name);
            }
            final String answers = cluster.ask(3, "query", "-timeout=5s", "load", "y");
            assertTrue(answers.contains("java says y"), answers);

            cluster.ask(1, "keys", "-install=" + NEXT_KEY);
            cluster.ask(2, "keys", "-use=" + NEXT_KEY);
            cluster.ask(3, "keys", "-remove=" + KEY);
            jvm.await("keys [" + NEXT_KEY + "]");
            final String keys = cluster.ask(1, "keys", "-list");
            assertTrue(keys.contains(NEXT_KEY) && keys.contains("[4/4]"), keys);

            agents.get(2).kill();
            jvm.await("FAILED a3");
            agents.get(0).await(FAILED + "a3");
            agents.get(1).await(FAILED + "a3");

            cluster.letJvmLeave();
            agents.get(0).await(LEFT);
            agents.get(1).await(LEFT);
            assertShown("left", cluster);
            agents.forEach(agent -> assertEquals(List.of(), agent.printed(FAILED + "jvm"), agent::toString));
        }
    }

    @Test
    void shouldStayAliveWhenNothingHappensAndReturnAfterAPause() {
        try (SerfCluster cluster = SerfCluster.createOrSkip()) {
            final List<PrintingProcess> agents = launchAgents(cluster);
            final PrintingProcess jvm = launchJvm(cluster, agents);
            agents.get(0).awaitNone("uspect", Long.MIN_VALUE, Duration.ofMinutes(1));
            for (final PrintingProcess agent : agents) {
                agent.awaitNone("uspect", Long.MIN_VALUE, Duration.ZERO);
                agent.awaitNone(FAILED, Long.MIN_VALUE, Duration.ZERO);
            }
            assertShown("alive", cluster);

            cluster.signal(jvm, "STOP");
            final long stoppedNs = System.nanoTime();
            jvm.awaitNone("anything", stoppedNs, Duration.ofSeconds(16));
            agents.forEach(agent -> agent.await(FAILED + "jvm", stoppedNs));
            final long wokenNs = System.nanoTime();
            cluster.signal(jvm, "CONT");
            for (final PrintingProcess agent : agents) {
                final Duration took = Duration.ofNanos(agent.await(JOIN, wokenNs) - wokenNs);
                System.out.println(String.format(Locale.ROOT, "back after %d ms", took.toMillis()));
            }
            cluster.letJvmLeave();
            agents.forEach(agent -> agent.await(LEFT));
            assertShown("left", cluster);
            assertEquals(List.of(), jvm.printed("FAILED"), jvm::toString);
        }
    }
}
