package io.gossip.core.shell.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
    private long nowNs = -7;
    private int openings;
    private boolean isFull;

    private final OpenFiles files = new OpenFiles(() -> nowNs, () -> {
        openings++;
        if (isFull) {
            throw new IOException("Too many open files");
        }
    });

    @Test
    void shouldSayForAsLongAsItIsSoThatNothingMoreCanBeOpened() {
        assertNull(files.get());
        isFull = true;
        assertNull(files.get(), "asked again and again, it looks now and then");
        nowNs += TimeUnit.SECONDS.toNanos(5);
        final Finding finding = files.get();
        assertEquals(FindingCode.TOO_MANY_FILES, finding.code());
        assertTrue(finding.fact().endsWith("Too many open files"), finding::toString);
        isFull = false;
        assertEquals(finding, files.get());
        nowNs += TimeUnit.SECONDS.toNanos(1);
        assertNull(files.get());
        assertEquals(3, openings);
    }
}
