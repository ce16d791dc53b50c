package io.gossip.gossiper;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import io.gossip.GossipIntervals;
import io.gossip.GossipKeys;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeStatus;
import io.gossip.QuorumProvider;
import io.gossip.Retention;
import io.gossip.StoreLimits;
import io.gossip.spi.file.SettingLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts and stops a real node with settings that cannot work together, or that lie at an end of their range. */
@Timeout(60)
class ExtremeSettingsTest {
    private static final Duration SHORTEST = ofMillis(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final List<String> warnings = new ArrayList<>();

    private void startAndStop(final GossiperBuilder builder) {
        try (Gossiper node = SettingLog.redirect(warnings::add, builder.transport("udp")::build)) {
            node.start();
            assertTrue(node.awaitStatus(NodeStatus.UP, ofSeconds(30)));
            assertTrue(node.health().ready(), node.health()::summary);
            node.stop(ofSeconds(1));
            assertEquals(NodeStatus.DOWN, node.selfStatus());
        }
    }

    @ParameterizedTest
    @CsvSource({"4999, false, PT5S", "5000, false,", "11999, true, PT12S", "12000, true,", "1, true, PT12S"})
    void shouldWarnAndBeReadyWhenTheRetentionIsTooShort(final int millis, final boolean hasKeys, final String least) {
        final GossiperBuilder builder = Gossiper.node("a").retention(new Retention(SHORTEST, ofMillis(millis), DAY));

        startAndStop(hasKeys ? builder.keys(GossipKeys.newKey()) : builder);

        assertEquals(least == null ? 0 : 1, warnings.size(), warnings::toString);
        warnings.forEach(text -> assertTrue(text.matches(".*forgetAfter=.*raise it to at least " + least), text));
    }

    @Test
    void shouldWarnWhenTheMembersExceedTheirLimit() {
        startAndStop(Gossiper.node("a")
                .members("a", "b")
                .quorumProvider(QuorumProvider.noop())
                .limits(StoreLimits.defaults().withMaxOwners(1)));

        assertEquals(
                List.of(
                        "setting in doubt, maxOwners='1': the node has no room for all members: raise it to at least 2"),
                warnings);
    }

    @Test
    void shouldWarnWhenOnlyTheUpperBudgetIsRaised() {
        startAndStop(Gossiper.node("a").maxByteBudget(5_000_000).byteBudget(5_000_000));
        startAndStop(Gossiper.node("a").maxByteBudget(100_000));
        assertEquals(List.of(), warnings);

        startAndStop(Gossiper.node("a").maxByteBudget(5_000_000));

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(
                warnings.get(0).matches(".*maxByteBudget='5000000'.* 256000 .*raise byteBudget.*"), warnings::toString);
    }

    /** {@code SettingEndsSimulation} has the settings of the protocol. */
    static Stream<Named<UnaryOperator<GossiperBuilder>>> ends() {
        return Stream.of(
                named(
                        "shortest intervals",
                        node -> node.intervals(
                                new GossipIntervals(SHORTEST, 1, SHORTEST, SHORTEST, SHORTEST, 0, 1, 1, SHORTEST))),
                named(
                        "longest intervals",
                        node -> node.intervals(new GossipIntervals(DAY, 16, DAY, DAY, DAY, 16, 100, 100, DAY))),
                named("shortest joinTime", node -> node.joinTime(Duration.ZERO)),
                named("longest joinTime", node -> node.joinTime(Duration.ofMinutes(10))),
                named("shortest awaitRecords", node -> node.awaitRecords(Duration.ZERO)),
                named("longest awaitRecords", node -> node.awaitRecords(Duration.ofHours(1))),
                named("shortest leave", node -> node.leaveAtClose(Duration.ZERO).leaveAtShutdown(Duration.ZERO)),
                named("longest leave", node -> node.leaveAtClose(ofMinutes(1)).leaveAtShutdown(ofMinutes(1))),
                named("lowest generation", node -> node.generation(1)),
                named("highest generation", node -> node.generation(1L << 47)),
                named(
                        "lowest listenerCapacity",
                        node -> node.listenerCapacity(1).listener(event -> {})),
                named(
                        "highest listenerCapacity",
                        node -> node.listenerCapacity(1_000_000).listener(event -> {})));
    }

    @ParameterizedTest
    @MethodSource("ends")
    void shouldStartAndStopAtTheEndOfARange(final UnaryOperator<GossiperBuilder> setting) {
        startAndStop(setting.apply(Gossiper.node("a")));
    }
}
