package io.gossip.bench.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PauseSearchTest {
    private static final long LIMIT_MS = 90_000;

    private final List<Long> pausesMs = new ArrayList<>();

    @Test
    void shouldStartBelowTheFirstVerdictAndCountAgainAfterEachFurtherOne() throws IOException, InterruptedException {
        assertEquals(2.2, search(2_350, 2_400, 2_250, 2_400, 2_400));
        assertEquals(List.of(LIMIT_MS, 2_300L, 2_300L, 2_200L, 2_200L), pausesMs);
    }

    @Test
    void shouldShortenALongPauseByFivePercent() throws IOException, InterruptedException {
        assertEquals(38.0, search(40_000, 39_000, 39_000, 39_000));
    }

    @Test
    void shouldEndAtZeroWhenEveryPauseEndsInAVerdict() throws IOException, InterruptedException {
        assertEquals(0.0, search(250, 0, 0));
    }

    @Test
    void shouldEndAtOnceWhenTheLongestPauseIsTolerated() throws IOException, InterruptedException {
        assertEquals(Double.POSITIVE_INFINITY, search(LIMIT_MS + 1));
    }

    /** Searches with two trials, against a detector that needs the given times in turn. */
    private double search(final long... detectionsMs) throws IOException, InterruptedException {
        return PauseSearch.longestToleratedSeconds(
                pauseMs -> {
                    final long detectionMs = detectionsMs[pausesMs.size()];
                    pausesMs.add(pauseMs);
                    return detectionMs <= pauseMs ? OptionalLong.of(detectionMs) : OptionalLong.empty();
                },
                2,
                LIMIT_MS);
    }
}
