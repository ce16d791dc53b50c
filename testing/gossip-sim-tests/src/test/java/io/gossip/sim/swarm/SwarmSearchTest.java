package io.gossip.sim.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmSearchTest {
    private final List<String> lines = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();

    private SwarmSearch search(final String arguments) {
        return new SwarmSearch(arguments, 500, clock::get, lines::add);
    }

    @Test
    void shouldShareTheTimeAmongAllKinds() {
        final Map<SwarmKind, List<Long>> seeds = new EnumMap<>(SwarmKind.class);

        assertTrue(search(20 * SwarmKind.values().length + "s").run(1, (kind, seed) -> {
            seeds.computeIfAbsent(kind, any -> new ArrayList<>()).add(seed);
            clock.addAndGet(TimeUnit.SECONDS.toNanos(kind == SwarmKind.AGED ? 20 : 10));
        }));

        for (final SwarmKind kind : SwarmKind.values()) {
            assertEquals(kind == SwarmKind.AGED ? List.of(500L) : List.of(500L, 501L), seeds.get(kind));
        }
        assertEquals("After 30 s, 0 of 2 seeds have failed.", lines.get(0));
    }

    @Test
    void shouldPrintTheRateAndTheReplayCommandWhenASeedFails() {
        assertFalse(search("hole:1-4").run(2, (kind, seed) -> assertTrue(seed != 2, "wrong\nschedule")));

        assertEquals("hole wrong", lines.get(0));
        assertEquals("hole 4 1 25.0 % 1", lines.get(2).replaceAll(" +", " "));
        assertTrue(lines.get(4).endsWith(" -Dswarm=hole:2"), lines::toString);
    }

    @Test
    void shouldPrintTheScheduleOfASingleSeed() {
        assertFalse(search("hole:2").run(1, (kind, seed) -> assertTrue(seed != 2, "wrong\nschedule")));

        assertTrue(lines.get(0).contains("\nschedule"), lines::toString);
    }

    @ParameterizedTest
    @CsvSource({"hole, would never end", "10, neither a time", "1m whole, unknown kind", "hole:5-1, range is empty"})
    void shouldExplainInvalidArguments(final String arguments, final String text) {
        final String message = assertThrows(InvalidValueException.class, () -> search(arguments))
                .getMessage();

        assertTrue(message.contains(text), message);
    }
}
