package io.gossip.jqwik;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class SeedHookTest {
    private static final List<Long> DRAWN = new ArrayList<>();
    private static final int TRIES = 100;

    /** Fails from the third round on. */
    static final class Drawing {
        @Property(tries = TRIES)
        void draw(@ForAll final long any) {
            DRAWN.add(any);
            assertTrue(DRAWN.size() <= 2 * TRIES, "any=" + any);
        }

        @Property(tries = TRIES, seed = "7")
        void drawFromItsOwnSeed(@ForAll final long any) {
            DRAWN.add(any);
        }
    }

    @AfterEach
    void forget() {
        System.clearProperty("seed");
        System.clearProperty("seconds");
    }

    /** @return how many failed */
    private static long run(final String method) {
        DRAWN.clear();
        final SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectMethod(Drawing.class, method, long.class))
                                .configurationParameter("jqwik.database", "target/jqwik-database-of-drawing")
                                .configurationParameter("jqwik.reporting.usejunitplatform", "true")
                                .configurationParameter("jqwik.shrinking.default", "OFF")
                                .build(),
                        listener);
        assertEquals(1, listener.getSummary().getTestsFoundCount());
        return listener.getSummary().getTestsFailedCount();
    }

    private static List<Long> drawn(final String method) {
        assertEquals(0, run(method));
        assertEquals(TRIES, DRAWN.size());
        return List.copyOf(DRAWN);
    }

    @Test
    void shouldDrawTheSameEachTimeUnlessAnotherSeedIsGiven() {
        final List<Long> usual = drawn("draw");
        assertEquals(usual, drawn("draw"));
        System.setProperty("seed", "2");
        final List<Long> others = drawn("draw");
        assertNotEquals(usual, others);
        assertEquals(others, drawn("draw"));
    }

    @ParameterizedTest
    @CsvSource({"other, 25", "long, 25", "full, 100", "tries, 100", "seed, 100"})
    void shouldRunFewTriesUnlessMoreAreRequested(final String given, final int tries) {
        final Properties before = (Properties) System.getProperties().clone();
        try {
            List.of("full", "tries", "seed", "seconds").forEach(System::clearProperty);
            System.setProperty("tries.few", "true");
            System.setProperty(given, "1");
            assertEquals(0, run("draw"));
            assertEquals(tries, DRAWN.size());
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void shouldLeaveAPropertyItsOwnSeed() {
        final List<Long> usual = drawn("drawFromItsOwnSeed");
        System.setProperty("seed", "2");
        assertEquals(usual, drawn("drawFromItsOwnSeed"));
    }

    @Test
    void shouldGoOnWithNewSeedsUntilItFails() {
        System.setProperty("seconds", "3600");
        assertEquals(1, run("draw"));
        assertEquals(2 * TRIES + 1, DRAWN.size());
        assertNotEquals(DRAWN.subList(0, TRIES), DRAWN.subList(TRIES, 2 * TRIES));
    }

    /** What a failure prints finds it again. */
    @Test
    void shouldFindThatAgainWithTheSeedOfItsRound() {
        System.setProperty("seconds", "3600");
        System.setProperty("seed", "41");
        run("draw");
        final List<Long> second = List.copyOf(DRAWN.subList(TRIES, 2 * TRIES));
        System.clearProperty("seconds");
        System.setProperty("seed", "42");
        assertEquals(second, drawn("draw"));
    }
}
