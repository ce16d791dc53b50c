package io.gossip.spi.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
    @ParameterizedTest
    @CsvSource({
        "500ms, PT0.5S",
        "2s, PT2S",
        "5 M, PT5M",
        "1h, PT1H",
        "5m, PT5M",
        "7d, P7D",
        "3600, PT3.6S",
        "0, PT0S",
        "PT5M, PT5M",
        "pt1h30m, PT1H30M",
        "P2D, PT48H",
        "1m30s, PT90S",
        "1h0m0s, PT1H",
        "1.5s, PT1.5S",
        ".5h, PT30M",
        "10 seconds, PT10S",
        "10\u00A0Seconds, PT10S",
        "1 minute 30 sec, PT90S",
        "1d2h3m4s5ms6us7ns, P1DT2H3M4.005006007S",
        "250\u00B5s, PT0.00025S",
        "+5s, PT5S",
        "-1m30s, PT-90S",
        "2592000000, P30D"
    })
    void shouldParseTheFormsOfGoSpringAndHocon(final String text, final Duration expected) {
        assertEquals(expected, TimeText.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "s",
                "٥m",
                "1.5",
                "1,5s",
                "1m30",
                "30s1m",
                "1s1s",
                "1m+3s",
                "1m.5s",
                "1m-1s",
                "5 months",
                "1e3s",
                "1:30",
                "999999999999999999d"
            })
    void shouldRefuseMalformedOrAmbiguousTextWithExamples(final String text) {
        final String message = assertThrows(InvalidValueException.class, () -> TimeText.parse(text))
                .getMessage();
        assertTrue(message.contains("1m30s") && message.endsWith("time='" + text + "'"), message);
    }
}
