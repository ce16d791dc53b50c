package io.gossip.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** The executable jar names every library that it bundles, and contains their licences. */
class BundledLicencesIT {
    private static String text(final ZipFile jar, final String name) throws IOException {
        final ZipEntry entry = jar.getEntry("META-INF/" + name);
        assertNotNull(entry, name);
        return new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void shouldContainTheLicenceTexts() throws IOException {
        try (ZipFile jar = new ZipFile(Cli.JAR.toFile())) {
            assertTrue(text(jar, "licenses/gossip-api-jar/LICENSE").contains("Apache License"));
            assertTrue(text(jar, "licenses/HdrHistogram-jar/LICENSE.txt").contains("Gil Tene"));
            assertTrue(text(jar, "licenses/slf4j-api-jar/LICENSE.txt").contains("QOS.ch"));
        }
    }

    @Test
    void shouldListEveryBundledLibrary() throws IOException {
        try (ZipFile jar = new ZipFile(Cli.JAR.toFile())) {
            final List<String> listed = text(jar, "THIRD-PARTY.txt")
                    .lines()
                    .map(line -> line.split(" {2,}", -1))
                    .filter(columns -> columns.length == 3)
                    .map(columns -> columns[1].replace('.', '/') + "/")
                    .toList();
            assertEquals(
                    List.of(),
                    jar.stream()
                            .map(entry -> entry.getName().replaceFirst("^META-INF/versions/\\d+/", ""))
                            .filter(name -> name.endsWith(".class") && !name.startsWith("io/gossip/"))
                            .filter(name -> listed.stream().noneMatch(name::startsWith))
                            .toList());
        }
    }
}
