package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every release can be built from the history. CI runs this class first, so that those builds do not compete with other tests. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class ReleasedJarsTest {
    @ParameterizedTest
    @EnumSource
    void shouldBuildTheLibraryAndTheCommand(final Release release) throws IOException {
        final ReleasedBuild build = ReleasedBuild.findOrSkip(release);
        final List<Path> jars = build.jars();

        assertTrue(jars.contains(build.command()), jars::toString);
        assertTrue(
                jars.stream().anyMatch(jar -> jar.getFileName().toString().startsWith("gossip-core")), jars::toString);
    }
}
