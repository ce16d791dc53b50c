package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Parts;
import io.gossip.core.wire.Sketch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffersTest {
    private int reports;

    @ParameterizedTest
    @CsvSource({"99, false, 2", "99, true, 0", "30, false, 0"})
    void shouldReportThePathOnlyWhenLongDigestsBringNoOfferInReturn(
            final int members, final boolean isOffered, final int expected) {
        final Parts parts = new Parts().withMembers(members);
        final Pulls pulls = new Pulls(parts.store.replica(), parts.outbox, Exchange.TICK_NS, 1_000);
        final Offers offers =
                new Offers(parts.context(), new Sketch(parts.context().hash()), pulls, Exchange.TICK_NS);
        parts.outbox.lossListener((member, nowNs) -> reports++);

        for (int tick = 1; tick <= 50; tick++) {
            offers.send(parts.member(1), tick * Exchange.TICK_NS);
            if (isOffered && tick % 20 == 0) {
                offers.onOffered();
            }
        }

        assertEquals(expected, reports);
    }
}
