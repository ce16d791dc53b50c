package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Notices a figure in the README's tables that a new measurement has replaced in results.md. */
class ReadmeFiguresTest {
    private static final Pattern FIGURE = Pattern.compile(" \\| (\\d+(?:[.,]\\d+)*)");

    @Test
    void shouldShowOnlyFiguresOfTheResults() throws IOException {
        final List<String> figures = new ArrayList<>(figuresOf("README.md"));
        assertFalse(figures.isEmpty());
        figures.removeAll(figuresOf("docs/results.md"));
        assertEquals(List.of(), figures);
    }

    private static List<String> figuresOf(final String page) throws IOException {
        final String text = Files.readString(Sources.ROOT.resolve(page));
        return FIGURE.matcher(text).results().map(cell -> cell.group(1)).toList();
    }
}
