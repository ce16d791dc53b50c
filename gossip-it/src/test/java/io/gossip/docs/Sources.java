package io.gossip.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Where the files of the project are. */
final class Sources {
    /** The directory of the whole build; surefire runs each module's tests in the module's own. */
    static final Path ROOT =
            Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent();

    private Sources() {}

    /**
     * @param name of a class or of a package's {@code package-info}, for example {@code io.gossip.NodeCounter}
     * @return its file, in whichever module it is
     */
    static Path java(final String name) {
        final String file = name.replace('.', '/') + ".java";
        try (Stream<Path> modules = Files.walk(ROOT, 2)) {
            return modules.map(module -> module.resolve("src/main/java").resolve(file))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no such source: " + file));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
