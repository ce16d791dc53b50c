package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses a gauge that falls at each conversion, as if another thread changed it. */
class ValueConversionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final VirtualCluster cluster = VirtualCluster.builder()
            .failOnListenerError()
            .nodes("a", "b", "c")
            .seed(1)
            .start();
    private final Gossiper node = cluster.node("a").gossiper();

    static List<ValueCodec<AtomicLong>> codecs() {
        return List.of(
                ValueCodec.text(
                        gauge -> Long.toString(gauge.getAndDecrement()), text -> new AtomicLong(Long.parseLong(text))),
                ValueCodec.binary(
                        gauge -> new byte[(int) gauge.getAndDecrement()], bytes -> new AtomicLong(bytes.length)));
    }

    private void assertConvertsOnce(final Consumer<AtomicLong> call) {
        final AtomicLong gauge = new AtomicLong(100);
        call.accept(gauge);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(99, gauge.get());
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void shouldConvertOnceForEachWrite(final ValueCodec<AtomicLong> codec) {
        final KeyPrefix<AtomicLong> keys = KeyPrefix.of("load/", codec);
        assertConvertsOnce(gauge -> node.updateSelf(keys.key("plain"), gauge));
        assertConvertsOnce(gauge -> node.updateSelf(keys.key("ttl"), gauge, TIMEOUT));
        assertConvertsOnce(gauge -> node.updateSelf(batch -> batch.put(keys.key("batch"), gauge)));
        assertEquals("{a={batch=100, plain=100, ttl=100}}", node.entries(keys).toString());
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void shouldConvertOnceForEachEventRequestAndAnswer(final ValueCodec<AtomicLong> codec) {
        final Topic<AtomicLong> topic = Topic.of("load", codec);
        final Question<AtomicLong, AtomicLong> question = Question.of(topic, codec);
        final List<Long> received = new ArrayList<>();
        cluster.run(TIMEOUT);
        cluster.node("b")
                .messenger()
                .subscribe(topic, message -> received.add(message.value().get()));
        cluster.node("b").messenger().answer(question, asked -> asked.answer(asked.value()));

        assertConvertsOnce(gauge -> node.messenger().publish(topic, gauge));
        assertConvertsOnce(gauge -> node.updateSelf(batch -> batch.publish(topic, gauge)));
        assertConvertsOnce(gauge -> node.messenger().tell(NodeId.of("b"), topic, gauge));
        assertConvertsOnce(gauge -> node.messenger()
                .askAll(question, gauge, TIMEOUT)
                .forEach((member, answer) -> received.add(answer.get())));
        LongStream.range(0, 64).forEach(i -> node.messenger().publish(Topic.int64("filler"), i));
        assertConvertsOnce(gauge -> node.publishBlocking(topic, gauge, TIMEOUT));
        assertEquals(Collections.nCopies(5, 100L), received);
    }
}
