package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows the procedure of earlier-builds.md for rolling back a voter that has no disk, with real processes. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleasedTokensTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"THIRD", "FOURTH"})
    void shouldKeepTokensRisingWhenTheVoterGetsADurableDirectoryBeforeItsRollback(final Release release)
            throws IOException {
        final String present = UserClassPath.duties();
        final String older = ReleasedBuild.findOrSkip(release).command()
                + File.pathSeparator
                + Path.of(URI.create(TokenProgram.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()));
        final String directory = folder.toString();
        final List<Long> tokens =
                List.of(token(present), token(present, directory), token(older, directory), token(older, directory));
        assertEquals(tokens.stream().sorted().distinct().toList(), tokens);
    }

    private static long token(final String classPath, final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(List.of("-cp", classPath, TokenProgram.class.getName()));
        command.addAll(List.of(arguments));
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command));
        assertEquals(0, finished.exitCode(), finished::errors);
        return Long.parseLong(finished.output().strip());
    }
}
