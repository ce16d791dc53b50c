package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class TimeSpanTest {
    private final TimeSpan converter = new TimeSpan();

    @ParameterizedTest
    @CsvSource({
        "PT10S, 10000",
        "PT0.5S, 500",
        "500ms, 500",
        "10s, 10000",
        "2m, 120000",
        "1d, 86400000",
        "1m30s, 90000",
        "1.5s, 1500",
        "10 seconds, 10000"
    })
    void shouldAcceptTheSyntaxOfSettings(final String text, final long millis) {
        final Duration time = converter.convert(text);
        assertEquals(Duration.ofMillis(millis), time);
        assertEquals(time, converter.convert(TimeSpan.text(time)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10", "10 ", "soon", "-1s", "PT-1S", "PT0.0001S", "PT9223372036854775807S"})
    void shouldNameTheValueWhenItHasNoUnitOrIsOutOfRange(final String text) {
        final String message = assertThrows(TypeConversionException.class, () -> converter.convert(text))
                .getMessage();
        assertTrue(message.endsWith("duration='" + text + "'"), message);
    }
}
