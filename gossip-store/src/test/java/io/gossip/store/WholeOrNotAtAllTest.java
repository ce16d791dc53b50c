package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change that runs out of memory or stack has happened, with all that follows from it, or has not. */
@Tag("long")
final class WholeOrNotAtAllTest {
    /** Errors that all changes together come to at the least: less than one for each would try nothing out. */
    private static final int MIN_ERRORS = 100;

    private static final String ERRORS = "errors=";

    @Test
    void shouldHaveChangedAllOrNothingWhenMemoryEndsAnywhere() throws IOException, InterruptedException {
        assertEquals(1, run(ScarceSteps.class, "-Xmx12m", "-XX:-UseTLAB").size());
    }

    @Test
    void shouldKeepValuesAndMemoryWhenTheStackEndsAnywhere() throws IOException, InterruptedException {
        run(ScarceStack.class);
    }

    /** Runs a program in a JVM of its own. @return what it said; its last line tells how many errors there were */
    private static List<String> run(final Class<?> main, final String... options)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // They would be announced on the console.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        final Process child = builder.start();
        final List<String> said = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        final String all = String.join("\n", said);
        assertEquals(0, child.waitFor(), all);
        final String last = said.get(said.size() - 1);
        assertTrue(last.startsWith(ERRORS), all);
        assertTrue(Integer.parseInt(last.substring(ERRORS.length())) >= MIN_ERRORS, all);
        return said;
    }
}
