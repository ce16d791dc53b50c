package io.gossip.simulation;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.PrefixListener;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A member sends text to one whose codec expects a number, and throws an exception that quotes the text. */
@Isolated("adds a handler to the shared logger")
class UndecodedValueSimulation {
    private static final ValueCodec<Integer> NUMBER = ValueCodec.text(Object::toString, Integer::valueOf);
    private static final String SECRET = "secret";

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes("old", "new").start();
    private final Gossiper reader = cluster.node("old").gossiper();
    private final Gossiper writer = cluster.node("new").gossiper();
    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level level = logger.getLevel();
    private final List<LogRecord> warnings = new ArrayList<>();

    /** Also fails, which must have no effect. */
    private final Handler handler = new StreamHandler() {
        @Override
        public synchronized void publish(final LogRecord line) {
            warnings.add(line);
            throw new LinkageError("the logger is broken");
        }
    };

    @BeforeEach
    void listen() {
        cluster.run(ofSeconds(1));
        logger.setLevel(Level.WARNING);
        logger.addHandler(handler);
    }

    @AfterEach
    void restoreTheLogger() {
        logger.removeHandler(handler);
        logger.setLevel(level);
    }

    private void assertWarnedOf(final String subject) {
        cluster.run(ofSeconds(1));
        assertEquals(1, warnings.size());
        final LogRecord warning = warnings.remove(0);
        assertTrue(
                warning.getMessage().contains(subject + " from=new exception=java.lang.NumberFormatException"),
                warning::getMessage);
        assertFalse(warning.getMessage().contains(SECRET));
        assertNull(warning.getThrown());
        assertTrue(reader.health().ready());
    }

    @Test
    void shouldNameTheKeyThatAReadOmits() {
        List.of("a", "b", "c/1", "d/1").forEach(name -> writer.updateSelf(StoreKey.utf8(name), SECRET));
        reader.updateSelf(StoreKey.of("a", NUMBER), 7);
        cluster.run(ofSeconds(1));

        assertEquals(Map.of(reader.nodeId(), 7), reader.values(StoreKey.of("a", NUMBER)));
        assertWarnedOf("key='a'");
        reader.watch(StoreKey.of("b", NUMBER), values -> {});
        assertWarnedOf("key='b'");
        assertEquals(Map.of(), reader.entries(KeyPrefix.of("c/", NUMBER)));
        assertWarnedOf("key='c/1'");
        reader.subscribeToPrefix(KeyPrefix.of("d/", NUMBER), new PrefixListener<Integer>() {
            @Override
            public void onPut(final NodeId owner, final String suffix, final Integer value) {}

            @Override
            public void onRemove(final NodeId owner, final String suffix) {}
        });
        assertWarnedOf("key='d/1'");
    }

    @Test
    void shouldNameTheTopicOrQuestionOfAMessage() {
        reader.messenger().subscribe(Topic.of("event", NUMBER), event -> {});
        writer.messenger().publish(Topic.utf8("event"), SECRET);
        assertWarnedOf("topic='event'");

        reader.messenger().answer(Question.of("request", NUMBER, NUMBER), asked -> asked.answer(1));
        writer.messenger().askAll(Question.utf8("request"), SECRET, ofSeconds(1));
        assertWarnedOf("question='request'");

        writer.messenger().answer(Question.utf8("answer"), asked -> asked.answer(SECRET));
        reader.messenger().askAll(Question.of("answer", NUMBER, NUMBER), 1, ofSeconds(1));
        assertWarnedOf("question='answer'");
    }

    @Test
    void shouldWarnOfTenKeysAMinute() {
        IntStream.range(0, 50).forEach(i -> writer.updateSelf(StoreKey.utf8("k/" + i), SECRET));
        for (int second = 0; second < 90; second++) {
            cluster.run(ofSeconds(1));
            assertEquals(Map.of(), reader.entries(KeyPrefix.of("k/", NUMBER)));
        }

        assertEquals(20, warnings.size());
        assertEquals(20, warnings.stream().map(LogRecord::getMessage).distinct().count());
        assertEquals(50 * 90, cluster.node("old").node().counters().value(NodeCounter.VALUES_UNDECODED));
    }
}
