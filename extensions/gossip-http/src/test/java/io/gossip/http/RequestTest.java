package io.gossip.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestTest {
    @ParameterizedTest
    @CsvSource({
        "localhost, true",
        "LOCALHOST:8080, true",
        "shop.localhost:8080, true",
        "127.0.0.1:8080, true",
        "127.0.1.1, true",
        "[::1]:8080, true",
        "here.example:8080, true",
        "127.0.0.1.example:8080, false",
        "localhost.example, false",
        "notlocalhost, false",
        "10.0.0.1:8080, false",
        "[::1].example, false",
        "'', false"
    })
    void shouldTellTheNamesOfThisMachineFromOthers(final String host, final boolean isLocal) {
        assertEquals(isLocal, Request.isLocal(List.of(host), "here.example"));
    }

    @Test
    void shouldGoByAllNamesWhereThereAreSeveral() {
        assertTrue(Request.isLocal(null, "here.example"));
        assertFalse(Request.isLocal(List.of("localhost", "rebound.example"), "here.example"));
    }
}
