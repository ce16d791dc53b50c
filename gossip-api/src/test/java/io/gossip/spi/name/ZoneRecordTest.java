package io.gossip.spi.name;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import org.junit.jupiter.api.Test;

class ZoneRecordTest {
    private static String of(final String id, final String said) {
        return ZoneRecord.of(NodeId.of(id), said);
    }

    @Test
    void shouldGoByWhatIsSaidAndElseByTheIdAsFarAsARecordMayHaveIt() {
        assertEquals("us", of("eu/shop-1", "us"));
        assertEquals("eu", of("eu/shop-1", ""));
        assertEquals("", of("shop-1", ""));
        assertEquals("", of("/shop-1", ""));
        assertEquals("", of("my shop/1", ""));
        assertEquals("", of("x".repeat(101) + "/1", ""));
    }
}
