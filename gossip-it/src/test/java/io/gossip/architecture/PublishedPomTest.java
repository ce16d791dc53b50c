package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** What registries ask of a module's POM, Maven Central among them, and what users read in it. */
class PublishedPomTest {
    private static final Pattern README_VERSION =
            Pattern.compile("<version>([^<]+)</version>|io\\.gossip:[^:]+:([^\"]+)");

    /** The modules get the rest from the first of these, and gossip-bom from the second. */
    @ParameterizedTest
    @ValueSource(strings = {".", "bom/gossip-modules-bom"})
    void shouldSayWhoseItIsAndWhereItIsFrom(final String directory) throws Exception {
        final Set<String> elements = childrenOf(directory);
        final Set<String> missing = new TreeSet<>(List.of(
                "groupId", "artifactId", "version", "name", "description", "url", "licenses", "developers", "scm"));
        missing.removeAll(elements);
        assertEquals(Set.of(), missing);
    }

    @Test
    void shouldSayWhatEachModuleIs() throws Exception {
        for (final GossipModule module : GossipModule.values()) {
            final Set<String> elements = childrenOf(module.directory().toString());
            assertTrue(elements.containsAll(List.of("name", "description")), module::artifactId);
        }
    }

    @Test
    void shouldBeOfTheVersionThatTheReadmeTellsUsersToAdd() throws Exception {
        final Set<String> told = README_VERSION
                .matcher(Files.readString(GossipModule.root().resolve("README.md")))
                .results()
                .map(version -> version.group(1) == null ? version.group(2) : version.group(1))
                .collect(Collectors.toSet());
        assertEquals(Set.of(version()), told);
    }

    private static String version() throws Exception {
        return children(".")
                .filter(element -> element.getTagName().equals("version"))
                .findFirst()
                .orElseThrow()
                .getTextContent();
    }

    private static Set<String> childrenOf(final String directory) throws Exception {
        return children(directory)
                .filter(element -> !element.getTextContent().isBlank())
                .map(Element::getTagName)
                .collect(Collectors.toSet());
    }

    private static Stream<Element> children(final String directory) throws Exception {
        final Path pom = GossipModule.root().resolve(directory).resolve("pom.xml");
        final Element project = BomTest.parse(pom).getDocumentElement();
        return Stream.iterate(project.getFirstChild(), node -> node != null, Node::getNextSibling)
                .filter(Element.class::isInstance)
                .map(Element.class::cast);
    }
}
