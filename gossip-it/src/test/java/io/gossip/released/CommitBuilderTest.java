package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

class CommitBuilderTest {
    @Test
    void shouldSkipWithAReasonWhenTheCheckoutHasNoHistory(@TempDir final Path export) {
        final CommitBuilder builder = new CommitBuilder(export, "0123456789");
        final String reason = assertThrows(
                        TestAbortedException.class, () -> builder.buildOrSkip(export.resolve("cache")))
                .getMessage();
        assertTrue(reason.contains("commit=0123456789") && reason.contains("--unshallow"), reason);
        assertFalse(Files.exists(export.resolve("cache")));
    }

    @Test
    void shouldReuseAnEarlierBuild(@TempDir final Path export) throws IOException {
        final Path jars = Files.createDirectories(export.resolve("cache/0123456789"));
        assertEquals(jars, new CommitBuilder(export, "0123456789").buildOrSkip(jars.getParent()));
    }
}
