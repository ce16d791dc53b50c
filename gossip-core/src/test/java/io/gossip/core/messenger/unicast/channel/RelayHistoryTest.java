package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RelayHistoryTest {
    private final RelayHistory history = new RelayHistory();

    @Test
    void shouldAverageTheLettersOfEachRelaySeparately() {
        history.add(1, 800, 0);
        history.add(2, 50, 0);
        history.add(1, 0, 0);

        assertEquals(700, history.averageNs(1, 0));
        assertEquals(50, history.averageNs(2, 0));
        assertEquals(0, history.averageNs(3, 0));
    }

    @Test
    void shouldForgetTheLeastRecentlyUsedOfNineRelays() {
        for (int relay = 1; relay <= 8; relay++) {
            history.add(relay, 100, 0);
        }
        history.add(1, 100, 0);
        history.add(9, 100, 0);

        assertEquals(100, history.averageNs(1, 0));
        assertEquals(0, history.averageNs(2, 0));
        assertEquals(100, history.averageNs(3, 0));
    }
}
