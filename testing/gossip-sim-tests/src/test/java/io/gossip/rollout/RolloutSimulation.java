package io.gossip.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossiperBuilder;
import io.gossip.sim.swarm.SwarmKind;
import io.gossip.simulation.Seeds;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every setting has a row in the {@link SettingTable} and in the manual, and can be changed as they say. */
class RolloutSimulation {
    static List<SettingTable.Row> rows() {
        return SettingTable.ROLLED;
    }

    static long[] seeds() {
        return Seeds.few(Seeds.usualOrFull(5, 50));
    }

    @ParameterizedTest
    @MethodSource("rows")
    @Tag("long")
    void shouldKeepWorkingWhileASettingIsRolledForwardAndBack(final SettingTable.Row row) {
        for (final long seed : Seeds.few(1)) {
            final Operator operator = new Operator(seed);
            row.start(operator);
            row.rollForwardAndBack(operator);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldFinishARolloutWhenAFaultStrikes(final long seed) {
        SwarmKind.ROLLOUTS.run(seed);
    }

    @Test
    void shouldHaveARowForEverySetting() {
        final Set<String> listed = new TreeSet<>();
        SettingTable.ROLLED.forEach(row -> listed.add(row.setting()));
        List.of(SettingTable.ROLLED_ON_REAL_NODES, SettingTable.NOT_ROLLED, SettingTable.LOCAL)
                .forEach(listed::addAll);

        assertEquals(settingsOfTheBuilder(), listed);
    }

    @Test
    void shouldGiveTheSameAnswersAsTheManual() throws IOException {
        final List<String> page =
                Files.readAllLines(Path.of(System.getProperty("basedir", ""), "../../docs/operations.md"));
        for (final String setting : settingsOfTheBuilder()) {
            final String answer = SettingTable.NOT_ROLLED.contains(setting) ? "No" : "Yes";
            final String row = "\\|[^|]*`" + setting + "`[^|]*\\| " + answer + " \\|.*";

            assertEquals(1, page.stream().filter(line -> line.matches(row)).count(), setting);
        }
    }

    private static Set<String> settingsOfTheBuilder() {
        return Stream.of(GossiperBuilder.class.getMethods())
                .filter(method -> method.getReturnType() == GossiperBuilder.class)
                .map(Method::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
