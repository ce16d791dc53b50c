package io.gossip.spi.service;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class NullArgumentsTest {
    @Test
    void shouldNameTheNullArgumentOfAServiceRecord() {
        assertRefuses("host", () -> new ServiceRecord(true, false, 80, null, "", "", ""));
        assertRefuses("zone", () -> new ServiceRecord(true, false, 80, "", null, "", ""));
        assertRefuses("version", () -> new ServiceRecord(true, false, 80, "", "", null, ""));
        assertRefuses("process", () -> new ServiceRecord(true, false, 80, "", "", "", null));
        assertRefuses("service", () -> ServiceRecord.key(null));
        assertRefuses("key", () -> ServiceRecord.service(null));
    }

    @Test
    void shouldNameTheNullArgumentOfAnOffer() {
        final ServiceRecord record = new ServiceRecord(true, false, 80, "", "", "", "");
        assertRefuses("record", () -> new ServiceOffer(null, Map.of()));
        assertRefuses("metadata", () -> new ServiceOffer(record, null));
        assertRefuses("service", () -> ServiceOffer.key(null));
    }

    @Test
    void shouldNameTheNullArgumentOfAPlacementRecord() {
        assertRefuses("zone", () -> new PlaceRecord(1, null, ""));
        assertRefuses("process", () -> new PlaceRecord(1, "", null));
        assertRefuses("places", () -> PlaceRecord.key(null));
        assertRefuses("key", () -> PlaceRecord.places(null));
    }

    private static void assertRefuses(final String argument, final Executable call) {
        final String message = assertThrows(InvalidValueException.class, call).getMessage();
        assertTrue(message.contains(argument + "=null"), message);
    }
}
