package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.spi.file.TimeText;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
    @ParameterizedTest
    @CsvSource({
        "500ms, PT0.5S",
        "500, PT0.5S",
        "2s, PT2S",
        "5m, PT5M",
        "5 M, PT5M",
        "1h, PT1H",
        "7d, PT168H",
        "PT5M, PT5M",
        "pt1h30m, PT1H30M",
        "P2D, PT48H"
    })
    void shouldReadWhatPeopleWrite(final String text, final Duration time) {
        assertEquals(time, TimeText.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5 minutes", "m", "-5m", "1,5s", "9999999999s", "٥m"})
    void shouldNotGuess(final String text) {
        assertThrows(InvalidValueException.class, () -> TimeText.parse(text));
    }
}
