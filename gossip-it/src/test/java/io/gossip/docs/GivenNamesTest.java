package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keys, topics and questions of this project's modules never meet an application's own, and stand in the register. */
class GivenNamesTest {
    private static final Pattern NAME =
            Pattern.compile("\\b(?:StoreKey|Topic|Question)\\s*\\.\\s*\\w+\\(\\s*\"([^\"]+)\"");

    private static final Path ROOT =
            Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent();

    @Test
    void shouldBeginWithGossipAndBeRegistered() throws IOException {
        final String register = Files.readString(ROOT.resolve("docs/wire.md"));
        final List<String> names = names();
        assertFalse(names.isEmpty());
        assertEquals(
                List.of(),
                names.stream()
                        .filter(name -> !name.startsWith("gossip.") || !register.contains("| `" + name + "` |"))
                        .toList());
    }

    /** Programs and simulations write keys of their own, as applications do. */
    private static List<String> names() throws IOException {
        final List<String> names = new ArrayList<>();
        for (final String module : List.of(
                "gossip-api",
                "gossip-core",
                "extensions/gossip-duties",
                "extensions/gossip-services",
                "extensions/gossip-http")) {
            try (Stream<Path> sources = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
                for (final Path source : sources.filter(file -> file.toString().endsWith(".java"))
                        .toList()) {
                    final Matcher found =
                            NAME.matcher(Files.readString(source).replaceAll("(?m)^ *(/\\*\\*|\\*).*$", ""));
                    while (found.find()) {
                        names.add(found.group(1));
                    }
                }
            }
        }
        return names;
    }
}
