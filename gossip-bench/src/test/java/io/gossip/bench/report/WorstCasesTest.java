package io.gossip.bench.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
final class WorstCasesTest {
    @Test
    void shouldReplicateEachKindOfWriteAndReportFourTimes() {
        final List<String> rows = WorstCases.measure(100, 500);

        assertEquals(5, rows.size());
        rows.forEach(row -> assertTrue(row.matches("\\| 100 \\| [\\w ]+ \\|( \\d+\\.\\d\\d \\|){4}"), row));
    }
}
