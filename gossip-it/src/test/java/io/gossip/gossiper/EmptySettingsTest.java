package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipKeys;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.NodeHealth;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A variable that a deployment template left empty must not weaken a node silently. */
@ExtendWith(UdpByDefault.class)
class EmptySettingsTest {
    private final Map<String, String> environment =
            new HashMap<>(Map.of("GOSSIP_NODE_ID", "a", "GOSSIP_BIND", "127.0.0.1:0", "GOSSIP_LEAVE_TIMEOUT", "0s"));
    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level levelBefore = logger.getLevel();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord line) {
            if (line.getLevel().equals(Level.WARNING) && line.getMessage().contains(" is empty ")) {
                warnings.add(line.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void recordWarnings() {
        logger.setLevel(Level.WARNING);
        logger.addHandler(handler);
    }

    @AfterEach
    void restoreLogger() {
        logger.removeHandler(handler);
        logger.setLevel(levelBefore);
    }

    private GossiperBuilder configured() {
        return Gossiper.builder().configured(environment, Map.of());
    }

    @ParameterizedTest
    @CsvSource({
        "GOSSIP_KEYS, '', neither encrypted nor authenticated",
        "GOSSIP_KEYS, '\" \"', neither encrypted nor authenticated",
        "GOSSIP_CLUSTER_ID, '', joins the cluster",
        "GOSSIP_DURABLE_DIRECTORY, ' ', loses its values"
    })
    void shouldStartAndWarnInLogAndHealth(final String variable, final String value, final String consequence) {
        environment.put(variable, value);
        try (Gossiper node = configured().build()) {
            node.start();
            assertTrue(node.health().live());
            final List<NodeHealth.Problem> problems = node.health().problems().stream()
                    .filter(problem -> problem.code().equals("empty-setting"))
                    .toList();
            assertEquals(1, problems.size());
            final String fact = problems.get(0).fact();
            assertTrue(fact.contains(variable) && fact.contains(consequence), fact);
            assertEquals(1, warnings.size(), warnings::toString);
            assertTrue(warnings.get(0).contains(fact), warnings::toString);
        }
    }

    @Test
    void shouldNotWarnWhenTheProgramSuppliesTheValues(@TempDir final Path directory) {
        environment.putAll(Map.of("GOSSIP_KEYS", "", "GOSSIP_CLUSTER_ID", "", "GOSSIP_DURABLE_DIRECTORY", ""));
        try (Gossiper node = configured()
                .keys(GossipKeys.newKey())
                .requireKeys(true)
                .clusterId("shop")
                .durableDirectory(directory)
                .build()) {
            node.start();
            assertTrue(node.health().problems().stream()
                    .noneMatch(problem -> problem.code().equals("empty-setting")));
            assertEquals(List.of(), warnings);
        }
    }

    @Test
    void shouldRefuseToStartWhenRequiredKeysAreMissingOrEmpty() {
        environment.put("GOSSIP_REQUIRE_KEYS", "true");
        assertThrows(InvalidValueException.class, configured()::build);
        environment.put("GOSSIP_KEYS", "");
        final InvalidValueException error = assertThrows(InvalidValueException.class, configured()::build);
        assertTrue(error.getMessage().contains("GOSSIP_KEYS"), error::getMessage);
    }
}
