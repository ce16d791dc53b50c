package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipIntervals;
import io.gossip.core.fixture.Parts;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Overdue checks start a sweep, so a sweep would never end if its checks of healthy members became overdue. */
class MemberOverdueTest {
    @ParameterizedTest
    @CsvSource({"100, 2, false", "100, 3, true", "5, 4, false", "5, 5, true"})
    void shouldBeOverdueOnlyAfterALocalRoundTrip(final int floorMillis, final int pings, final boolean isOverdue) {
        final GossipIntervals intervals = GossipIntervals.lan().withProbeTimeoutFloor(Duration.ofMillis(floorMillis));
        final MemberCheck check = new MemberCheck(new Parts().withMembers(1).member(1), intervals, false);
        check.activate(0);
        for (int i = 0; i < pings; i++) {
            check.onPingSent(i * MemberCheck.stepNs(intervals));
        }

        assertEquals(isOverdue, check.isOverdue());
    }
}
