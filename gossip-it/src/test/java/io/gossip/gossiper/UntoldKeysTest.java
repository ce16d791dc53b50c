package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipKeys;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.MembershipMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Nodes say a lot about their keys, and show none of them. */
@Timeout(120)
@ExtendWith(UdpByDefault.class)
@Tag("long")
class UntoldKeysTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    /** Characters in a row that are no accident. */
    private static final int PIECE = 8;

    private static final Logger LOGGER = Logger.getLogger("io.gossip");

    /** All that people and programs are told. */
    private final Queue<String> told = new ConcurrentLinkedQueue<>();

    private final Level levelBefore = LOGGER.getLevel();
    private final Handler handler = new Handler() {
        private final SimpleFormatter formatter = new SimpleFormatter();

        @Override
        public void publish(final LogRecord line) {
            // With what was thrown, and its causes.
            told.add(formatter.format(line));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        LOGGER.setLevel(Level.ALL);
        LOGGER.setUseParentHandlers(false);
        LOGGER.addHandler(handler);
    }

    @AfterEach
    void listenNoMore() {
        LOGGER.removeHandler(handler);
        LOGGER.setUseParentHandlers(true);
        LOGGER.setLevel(levelBefore);
    }

    private GossiperBuilder node(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .clusterId("test")
                .membershipMode(MembershipMode.OPEN)
                .joinTime(Duration.ofMillis(100))
                .listener(event -> told.add(event.toString()));
    }

    @Test
    void shouldShowNoKeyInLogEventsAndHealthS11(@TempDir final Path directory) throws IOException {
        final String first = GossipKeys.newKey();
        final String second = GossipKeys.newKey();
        final String strange = GossipKeys.newKey();
        final Path file = Files.writeString(directory.resolve("keys"), first);
        try (Gossiper a = node("a").keyFile(file).build();
                Gossiper b = node("b").keys(first).build();
                Gossiper stranger = node("stranger").keys(strange).build()) {
            // Read again as soon as it runs.
            Files.writeString(file, second.substring(0, second.length() - 1));
            a.start(GossipStartConfiguration.alone());
            b.start(GossipStartConfiguration.seeds(a.address()));
            stranger.start(GossipStartConfiguration.seeds(a.address()));
            b.keys().replace(second, first);
            final String wrong = second + strange;
            told.add(assertThrows(InvalidValueException.class, () -> b.keys().replace(wrong))
                    .toString());
            for (final String expected :
                    List.of("the key file is invalid", "are encrypted with key ", "MemberJoined")) {
                assertTrue(
                        a.await(seen -> told.stream().anyMatch(line -> line.contains(expected)), LONG),
                        () -> expected + " in " + told);
            }
            for (final Gossiper node : List.of(a, b, stranger)) {
                told.add(node + " " + node.health() + node.keys().uses());
            }
        }
        for (final String key : List.of(first, second, strange)) {
            assertShowsNothing(String.join("\n", told), key.substring(key.indexOf(':') + 1));
        }
    }

    private static void assertShowsNothing(final String content, final String key) {
        for (int i = 0; i + PIECE <= key.length(); i++) {
            final int at = content.indexOf(key.substring(i, i + PIECE));
            assertTrue(at < 0, () -> "a piece of a key behind: " + content.substring(Math.max(0, at - 200), at));
        }
    }
}
