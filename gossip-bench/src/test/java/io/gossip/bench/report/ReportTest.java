package io.gossip.bench.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest {
    @ParameterizedTest
    @CsvSource({
        "100, 1, 109, 1, ''",
        "109, 1, 100, 0.95, ''",
        "100, 1, 112, 1, a fixed loop took 100.0 ms before and 112.0 ms after the run",
        "112, 1, 100, 1, a fixed loop took 112.0 ms before and 100.0 ms after the run",
        "100, 1, 100, 0.6, other programs took 40 % of the core"
    })
    void shouldSayWhenTheMachineWasBusy(
            final double before,
            final double coresBefore,
            final double after,
            final double coresAfter,
            final String fault) {
        assertEquals(fault, new FixedLoop(before, coresBefore).faultUntil(new FixedLoop(after, coresAfter)));
    }

    @Test
    void shouldBeginWithWhatSpeaksAgainstTheFigures() {
        final String text = report("other programs took 40 % of the core").toMarkdown();
        assertTrue(text.startsWith("**These figures are unreliable:** other programs took 40 % of the core."), text);
        assertTrue(report("").toMarkdown().startsWith("| run | |"));
    }

    @Test
    void shouldEndWithChartAndSentence() {
        final String text = report("").toMarkdown();
        assertTrue(text.contains("| map of records 0.25 |"), text);
        assertTrue(text.endsWith("""
                        ```text
                        Merge.allNewer, owners=1024
                          allNewer       ########                       27.2 ns/op
                          map of records ############################## allNewer takes 0.25 times as long
                        ```

                        Merge.allNewer takes 27.2 ns and makes no garbage; it takes 0.25 times as long as "map of records" (any, JVM 17, 2030-01-31).
                        """), text);
    }

    private static Report report(final String fault) {
        return new Report(
                "2030-01-31T00:00:00Z",
                "test",
                new Machine("any", 2, 1, "any", "JVM 17", List.of(), 0),
                fault,
                null,
                List.of(
                        row("Read", "read", null, List.of()),
                        row("Merge", "allNewer", null, List.of(new Row.Ratio("map of records", 0.25))),
                        row("Merge", "mapAllNewer", "map of records", List.of())));
    }

    private static Row row(
            final String subject, final String operation, final String baseline, final List<Row.Ratio> ratios) {
        return new Row(
                subject,
                operation,
                Map.of("owners", "1024"),
                27.2,
                null,
                "ns/op",
                0.0,
                Row.Gate.HELD,
                baseline,
                ratios,
                Map.of());
    }
}
