package io.gossip.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** All Java of this project that tests run and users may copy: tests, the example, and projects of users. */
final class ExampleSources {
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern TEST = Pattern.compile(".*(Test|IT|Simulation|Properties)");

    private final Map<Path, String> texts = new HashMap<>();

    ExampleSources() throws IOException {
        try (Stream<Path> modules = Files.walk(Sources.ROOT, 2)) {
            for (final Path module : modules.toList()) {
                for (final String folder :
                        module.endsWith("example") ? List.of("src") : List.of("src/test/java", "src/consumers")) {
                    if (Files.isDirectory(module.resolve(folder))) {
                        read(module.resolve(folder));
                    }
                }
            }
        }
    }

    private void read(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.toString().endsWith(".java"))
                    .forEach(file -> texts.put(file, withoutBlanks(file)));
        }
    }

    private static String withoutBlanks(final Path file) {
        try {
            return withoutBlanks(Files.readString(file));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withoutBlanks(final String text) {
        return BLANKS.matcher(text).replaceAll("");
    }

    /** {@return whether the code stands somewhere, however it is broken into lines, and a test runs what it stands in} */
    boolean isRun(final String code) {
        final String wanted = withoutBlanks(code);
        return texts.entrySet().stream()
                .anyMatch(source -> source.getValue().contains(wanted) && isRun(source.getKey()));
    }

    /** A test, or named by one of the same module. */
    private boolean isRun(final Path source) {
        final Path module = Stream.iterate(source, Path::getParent)
                .filter(folder -> folder.endsWith("src"))
                .findFirst()
                .orElseThrow();
        return isTest(source)
                || texts.entrySet().stream()
                        .filter(other -> other.getKey().startsWith(module) && isTest(other.getKey()))
                        .anyMatch(test -> test.getValue().contains(className(source)));
    }

    private static boolean isTest(final Path source) {
        return TEST.matcher(className(source)).matches();
    }

    private static String className(final Path source) {
        return source.getFileName().toString().replace(".java", "");
    }
}
