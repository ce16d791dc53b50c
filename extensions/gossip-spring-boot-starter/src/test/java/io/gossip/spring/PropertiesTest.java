package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** An application sets what any program is told from outside, and editors know all of it. */
class PropertiesTest {
    /** Matches in the last column of a table. */
    private static final Pattern VARIABLE = Pattern.compile("(?m)`GOSSIP_([A-Z_]+)`(?=[^|\\n]*\\|$)");

    private static Map<String, String> components() {
        final Map<String, String> types = new TreeMap<>();
        final RecordComponent[] components = GossipProperties.class.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            types.put(
                    "gossip." + GossipProperties.names().get(i),
                    components[i].getGenericType().getTypeName());
        }
        types.put("gossip.transport-options", "java.util.Map<java.lang.String,java.lang.String>");
        return types;
    }

    /** Of an application only: whether there is a node, how long its service drains, and the usual name of what is called keys from outside. */
    private static Set<String> ofApplications() {
        return Set.of("gossip.enabled", "gossip.drain-time", "gossip.key-file");
    }

    @Test
    void shouldTakeEverySettingFromOutside() throws IOException {
        final Set<String> known = new TreeSet<>(components().keySet());
        assertTrue(known.removeAll(ofApplications()));
        assertEquals(
                VARIABLE.matcher(Files.readString(Path.of("../..", "docs", "settings.md")))
                        .results()
                        .map(row -> "gossip."
                                + row.group(1).toLowerCase(Locale.ROOT).replace('_', '-'))
                        .collect(Collectors.toCollection(TreeSet::new)),
                known);
    }

    @Test
    void shouldDescribeEachForEditors() throws IOException {
        final Map<String, String> described = new TreeMap<>();
        try (InputStream file = getClass().getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            for (final JsonNode property : new ObjectMapper().readTree(file).get("properties")) {
                assertFalse(property.get("description").asText().isBlank());
                described.put(
                        property.get("name").asText(), property.get("type").asText());
            }
        }
        described.remove("management.health.gossip.enabled");
        described.remove("management.endpoint.gossip.access");
        assertEquals(components(), described);
    }
}
