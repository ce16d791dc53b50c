package io.gossip.released;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.LongTests;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The jars of a release, built from its commit.
 *
 * @param folder holds the jars of the modules and the executable jar of the command
 */
record ReleasedBuild(Path folder) {
    /** Returns the build of a release. Skips the calling test without {@code -Dlong}, or if the git history lacks the commit. */
    static ReleasedBuild findOrSkip(final Release release) throws IOException {
        assumeTrue(LongTests.areOn(), "releases are built from the git history only with -Dlong");
        final Path checkout =
                Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent();
        return new ReleasedBuild(new CommitBuilder(checkout, release.commit())
                .buildOrSkip(userCache().resolve("gossip/released")));
    }

    /** A release never changes, so its jars outlive {@code clean} and serve all checkouts. */
    private static Path userCache() {
        final String given = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        return given.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".cache")
                : Path.of(given).toAbsolutePath();
    }

    /** {@return its jars, including that of the command} */
    List<Path> jars() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    /** {@return a class path with this build's UDP transport and the test classes of this module} */
    String classPath() throws IOException {
        return UserClassPath.udpOf(jars());
    }

    /** {@return the executable jar of its command} */
    Path command() {
        return folder.resolve(CommitBuilder.COMMAND_JAR);
    }
}
