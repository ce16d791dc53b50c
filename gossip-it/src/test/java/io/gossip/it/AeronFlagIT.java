package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The flag that the error names is the one that is needed, and all that is needed. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class AeronFlagIT {
    private static final Pattern MISSING = Pattern.compile("a JVM flag is missing, flag='([^']+)'\\R");
    private static final Pattern MODULES = Pattern.compile(
            "gossip-(api|store|core|transport-aeron)|agrona|aeron-.*|chronicle-.*|HdrHistogram|slf4j-api");

    private static String pathOf(final boolean isOfModules) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> isOfModules == isModule(Path.of(entry)))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** In the build an entry is a jar, or a module's target/classes. */
    private static boolean isModule(final Path entry) {
        return entry.endsWith("classes")
                ? MODULES.matcher(entry.getParent().getParent().getFileName().toString())
                        .matches()
                : MODULES.matcher(entry.getFileName().toString().replaceAll("-\\d.*", ""))
                        .matches();
    }

    private static FinishedProcess open(final List<String> arguments) {
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(arguments);
        command.add(AeronProcess.class.getName());
        return FinishedProcess.run(new ProcessBuilder(command));
    }

    private static void assertNamesWhatIsNeeded(final List<String> paths) {
        final FinishedProcess without = open(paths);
        assertEquals(1, without.exitCode(), without::toString);
        final Matcher missing = MISSING.matcher(without.output());
        assertTrue(missing.matches(), without::toString);
        final List<String> flagged = new ArrayList<>(paths);
        flagged.add(0, missing.group(1));
        final FinishedProcess with = open(flagged);
        assertEquals(AeronProcess.OPENED, with.output().strip(), with::toString);
        assertEquals(0, with.exitCode(), with::toString);
        assertEquals("", with.errors());
    }

    @Test
    void shouldNeedTheFlagThatTheErrorNamesOnTheClassPath() {
        assertNamesWhatIsNeeded(List.of("-cp", System.getProperty("java.class.path")));
    }

    @Test
    void shouldNeedTheFlagThatTheErrorNamesOnTheModulePath() {
        assertNamesWhatIsNeeded(
                List.of("-p", pathOf(true), "--add-modules", "io.gossip.transport.aeron", "-cp", pathOf(false)));
    }
}
