package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TcpOptionsTest {
    @Test
    void shouldHaveTheDocumentedDefaults() {
        assertEquals(new TcpOptions(512, 2 << 20, 64 << 20), TcpOptions.parse(Map.of()));
    }

    @Test
    void shouldRaiseTheDefaultMemoryWithTheLongestMessage() {
        assertEquals(
                256 << 20,
                TcpOptions.parse(Map.of("maxReliableLength", "" + (32 << 20))).memoryLength());
    }

    @ParameterizedTest
    @CsvSource({
        "maxConnections, 1",
        "maxConnections, many",
        "maxConnections, 4294967808",
        "maxReliableLength, 131071",
        "memoryLength, 16777215"
    })
    void shouldNameTheOptionAndItsValueWhenThatIsInvalid(final String option, final String value) {
        final String message = assertThrows(InvalidValueException.class, () -> TcpOptions.parse(Map.of(option, value)))
                .getMessage();
        assertTrue(message.contains(option) && message.contains(value), message);
    }
}
