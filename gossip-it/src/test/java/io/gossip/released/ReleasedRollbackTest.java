package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.StoreKey;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each release opens a directory with every kind of record that this build writes, and this build opens it again afterwards. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleasedRollbackTest {
    @TempDir
    private Path directory;

    private GossiperBuilder builder() {
        return RollbackProgram.node("a").durableDirectory(directory);
    }

    @ParameterizedTest
    @MethodSource(Release.SWEEP)
    void shouldKeepValuesGenerationAndPeersWhenAnAdoptedDirectoryIsRolledBack(final Release release)
            throws IOException {
        final String classPath = ReleasedBuild.findOrSkip(release).classPath();
        try (Gossiper node = builder().clusterId("a former name").generation(10).build()) {
            for (int i = 0; i < 40; i++) {
                node.updateSelf(StoreKey.utf8("large" + i), i + "x".repeat(60_000));
            }
        }
        try (Gossiper peer = RollbackProgram.node("peer").build()) {
            peer.start();
            final Map<String, Integer> hashes;
            try (Gossiper node = builder().formerClusterId("a former name").build()) {
                node.updateSelf(StoreKey.utf8("expiring"), "1", Duration.ofDays(1));
                node.start(peer.address());
                node.removeSelf(StoreKey.utf8("large0"));
                hashes = RollbackProgram.hashes(node);
            }

            assertEquals(List.of("12 " + hashes, "[" + peer.address() + "]"), run(classPath));

            hashes.put("rolled back", Arrays.hashCode(new byte[0]));
            try (Gossiper node = builder().build()) {
                assertEquals(13, node.metaInfo().generation().counter());
                assertEquals(hashes, RollbackProgram.hashes(node));
                assertEquals(Set.of(peer.address()), node.start().contacted());
            }
        }
    }

    private List<String> run(final String classPath) throws IOException {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(List.of("-cp", classPath, RollbackProgram.class.getName(), directory.toString()));
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command));
        assertEquals(0, finished.exitCode(), finished::errors);
        return finished.output().lines().toList();
    }
}
