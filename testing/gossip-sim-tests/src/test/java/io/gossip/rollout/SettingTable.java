package io.gossip.rollout;

import static io.gossip.rollout.Operator.FOUR;
import static io.gossip.rollout.Settings.managed;
import static io.gossip.rollout.Settings.open;
import static java.time.Duration.ofSeconds;

import io.gossip.GossipIntervals;
import io.gossip.MessageLimits;
import io.gossip.QuorumProvider;
import io.gossip.Retention;
import io.gossip.StoreLimits;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** How each setting of the builder is changed in a cluster that exists. */
final class SettingTable {
    private static final Settings OPEN = open(4);
    private static final Settings MANAGED = managed("n[0-3]");
    private static final Settings DOMAIN = MANAGED.and(node -> node.clusterDomain("main"));
    private static final String KEY = Settings.key(1).text();

    /** The settings that affect peers, and that the simulator can roll. */
    static final List<Row> ROLLED = List.of(
            row("expectedMembers", node -> node.expectedMembers(3)),
            new Row("membershipMode", List.of(OPEN, MANAGED)),
            // The fifth member never starts. ProcedureSimulation adds and removes running ones.
            new Row("members", List.of(MANAGED, managed("n[0-4]"))),
            new Row("clusterDomain", List.of(MANAGED, DOMAIN)),
            new Row("memberDomains", List.of(DOMAIN, DOMAIN.and(node -> node.memberDomains("n[0-3]=main")))),
            new Row(
                    "quorumProvider",
                    List.of(DOMAIN, DOMAIN.and(node -> node.quorumProvider(QuorumProvider.failureDomains())))),
            row("quorumProvider", node -> node.quorumProvider(QuorumProvider.noop())),
            row("voters", node -> node.voters("n[0-3]")),
            new Row("dutyTime", List.of(OPEN.and(node -> node.dutyTime(ofSeconds(6))), OPEN)),
            new Row(
                    "keys",
                    List.of(
                            OPEN,
                            OPEN.and(node -> node.keys(KEY, "plain")),
                            OPEN.and(node -> node.keys(KEY).requireKeys(true)))),
            row(
                    "joinerCheck",
                    node -> node.joinerCheck((id, address) -> id.value().startsWith("n"))),
            row("durableDirectory", Settings.DURABLE),
            row("zone", node -> node.zone("eu")),
            row("toleratedPause", node -> node.toleratedPause(ofSeconds(15))),
            row("forgetFailedAfter", node -> node.forgetFailedAfter(Duration.ofMinutes(5))),
            row("probation", node -> node.probation(ofSeconds(5))),
            row("intervals", node -> node.intervals(GossipIntervals.wan())),
            row("retention", node -> node.retention(new Retention(ofSeconds(3), ofSeconds(15), ofSeconds(1)))),
            row("limits", node -> node.limits(new StoreLimits(64, 2_048, 128, 4, 0, 16, 4 << 20))),
            row(
                    "messageLimits",
                    node -> node.messageLimits(MessageLimits.defaults()
                            .withEventSlots(500)
                            .withMaxLength(4_096)
                            .withQueueLength(64)
                            .withBytesPerSecond(64_000))),
            row("byteBudget", node -> node.byteBudget(8_192)),
            row("maxByteBudget", node -> node.maxByteBudget(500_000)),
            row("writeLinger", node -> node.writeLinger(Duration.ofMillis(50))),
            row("immediateSends", node -> node.immediateSends(false)));

    /** These need sockets or files, and {@code RealRolloutIT} rolls them. It also shows why the option {@code maxPacketLength} cannot be rolled. */
    static final Set<String> ROLLED_ON_REAL_NODES =
            Set.of("bind", "advertise", "seeds", "keyFile", "allowedNetworks", "generation", "transportOption");

    /** These cannot be rolled. {@code ProcedureSimulation} and {@code RealRolloutIT} stop all nodes for them, or replace the member. */
    static final Set<String> NOT_ROLLED = Set.of(
            "clusterId", "formerClusterId", "gossipVersion", "transport", "transportProvider", "nodeId", "onlooker");

    /** These do not affect peers. */
    static final Set<String> LOCAL = Set.of(
            "configured",
            "awaitRecords",
            "leaveAtShutdown",
            "leaveAtClose",
            "requireKeys",
            "agentMode",
            "idleStrategy",
            "joinTime",
            "listenerCapacity",
            "countersFile",
            "jmx",
            "http",
            "threadFactory",
            "listener",
            "listenerExecutor");

    /** A setting, and the stages through which a cluster of four goes. */
    record Row(String setting, List<Settings> stages) {
        void start(final Operator operator) {
            operator.startAll(FOUR, stages.get(0));
        }

        /** The way back reverses the order of the nodes, as voters and lease durations require. */
        void rollForwardAndBack(final Operator operator) {
            stages.subList(1, stages.size()).forEach(stage -> operator.roll(FOUR, stage));
            for (int stage = stages.size() - 2; stage >= 0; stage--) {
                operator.roll(FOUR.stream().sorted().toList(), stages.get(stage));
            }
        }

        @Override
        public String toString() {
            return setting;
        }
    }

    private SettingTable() {}

    private static Row row(final String setting, final Settings change) {
        return new Row(setting, List.of(OPEN, OPEN.and(change)));
    }
}
