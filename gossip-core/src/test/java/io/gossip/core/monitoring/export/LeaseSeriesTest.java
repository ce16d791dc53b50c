package io.gossip.core.monitoring.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeStatus;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyReporter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseSeriesTest {
    private static final int BATCH = 300;

    private final GossipStore store = GossipStore.builder().nodeId("a").build();
    private final LeaseSeries leases = new LeaseSeries();

    /** Returns the series while the node holds exactly these names. */
    private Set<String> hold(final List<String> names, final boolean areOffered) {
        store.updateSelfStatus(NodeStatus.UP);
        store.updateSelf(
                DutyRecord.KEY,
                new DutyRecord(
                        areOffered ? names.stream().collect(Collectors.toMap(name -> name, name -> 1)) : Map.of(),
                        Set.of(),
                        names.stream()
                                .collect(Collectors.toMap(
                                        name -> new DutyPart(name, 0), name -> new DutyRecord.Held(1, 1))),
                        Map.of(),
                        0,
                        0));
        return leases.read(store).stream()
                .filter(gauge -> gauge.name().equals(DutyReporter.SINCE))
                .findAny()
                .orElseThrow()
                .series()
                .keySet();
    }

    private Set<String> holdManyInTurn(final boolean areOffered) {
        final Set<String> seen = new HashSet<>();
        for (int first = 0; first < 2 * LeaseSeries.MAX_NAMES; first += BATCH) {
            seen.addAll(hold(
                    IntStream.range(first, first + BATCH).mapToObj(i -> "n" + i).toList(), areOffered));
        }
        return seen;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMergeTheNamesBeyondTheBound(final boolean areOffered) {
        final Set<String> seen = holdManyInTurn(areOffered);
        assertEquals(LeaseSeries.MAX_NAMES + 1, seen.size());
        assertTrue(seen.contains(LeaseSeries.OVERFLOW));
        assertEquals(Set.of("n0"), hold(List.of("n0"), areOffered));
    }

    @Test
    void shouldGiveAnElectionASeriesWhenLocksHaveReachedTheirBound() {
        holdManyInTurn(false);
        assertEquals(Set.of("leader"), hold(List.of("leader"), true));
    }
}
