package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.CodecException;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.NoAnswer;
import io.gossip.NoAnswerException;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** An {@code Error} in code of the user's is a failure of that one call, as an exception is: nothing else stops for it. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(UdpByDefault.class)
class UserErrorsTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String DEEP = "nested too deep";
    private static final Topic<String> SENT = Topic.utf8("orders");
    private static final Topic<String> READ = Topic.of("orders", new Shallow());

    private final AtomicBoolean isQuorumBroken = new AtomicBoolean();
    private final Gossiper a = builder("a")
            .joinerCheck((node, address) -> {
                if (node.value().equals("stranger")) {
                    throw new NoClassDefFoundError("made up");
                }
                return true;
            })
            .quorumProvider(new Fickle())
            .build();
    private final Gossiper b = builder("b").build();

    /** Reads all texts but one, like a parser that calls itself. */
    private static final class Shallow implements ValueCodec<String> {
        @Override
        public int encodedLength(final String value) {
            return ValueCodec.utf8().encodedLength(value);
        }

        @Override
        public void encode(final String value, final MutableDirectBuffer buffer, final int offset) {
            ValueCodec.utf8().encode(value, buffer, offset);
        }

        @Override
        public String decode(final DirectBuffer buffer, final int offset, final int length) {
            final String text = ValueCodec.utf8().decode(buffer, offset, length);
            if (text.equals(DEEP)) {
                throw new StackOverflowError("made up");
            }
            return text;
        }
    }

    private final class Fickle implements QuorumProvider {
        @Override
        public QuorumStatus evaluate(final QuorumMembership membership) {
            if (isQuorumBroken.get()) {
                throw new AssertionError("made up");
            }
            return QuorumProvider.majority().evaluate(membership);
        }
    }

    private static GossiperBuilder builder(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .bind("127.0.0.1:0")
                .clusterId("errors")
                .joinTime(LONG)
                .membershipMode(MembershipMode.OPEN);
    }

    @BeforeEach
    void start() {
        a.start(GossipStartConfiguration.alone());
        assertTrue(b.start(GossipStartConfiguration.seeds(a.address())).isJoined());
        assertTrue(a.await(store -> store.view().members().size() == 2, LONG));
    }

    @AfterEach
    void close() {
        b.close();
        a.close();
    }

    @Test
    void shouldHearTheEventsAfterOneThatTheCodecCannotRead() throws InterruptedException {
        final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        a.messenger().subscribe(READ, message -> heard.add(message.value()));
        do { // a hears what b publishes from the moment on that it has b's record
            b.messenger().publish(SENT, "hello");
        } while (heard.poll(100, TimeUnit.MILLISECONDS) == null);
        for (final String text : List.of("first", DEEP, "last")) {
            b.messenger().publish(SENT, text);
        }
        String next = "hello";
        while ("hello".equals(next)) {
            next = heard.poll(60, TimeUnit.SECONDS);
        }
        assertEquals("first", next);
        assertEquals("last", heard.poll(60, TimeUnit.SECONDS));
        assertEquals(1, a.counters().get("values that did not decode"));
    }

    @Test
    void shouldFailTheFutureOfAnAnswerThatTheCodecCannotRead() {
        b.messenger().answer(Question.of(SENT, ValueCodec.utf8()), asked -> asked.answer(asked.value()));
        final Question<String, String> question = Question.of(SENT, new Shallow());
        assertEquals(
                "first", a.messenger().ask(b.nodeId(), question, "first", LONG).join());
        assertEquals(NoAnswer.ANSWER_LOST, reasonOf(a.messenger().ask(b.nodeId(), question, DEEP, LONG)));
        assertEquals(
                "last", a.messenger().ask(b.nodeId(), question, "last", LONG).join());
    }

    @Test
    void shouldRefuseAQuestionThatTheCodecCannotReadAndAnswerTheNext() {
        a.messenger().answer(Question.of(READ, ValueCodec.utf8()), asked -> asked.answer(asked.value()));
        final Question<String, String> question = Question.of(SENT, ValueCodec.utf8());
        assertEquals(NoAnswer.REFUSED, reasonOf(b.messenger().ask(a.nodeId(), question, DEEP, LONG)));
        assertEquals(
                "last", b.messenger().ask(a.nodeId(), question, "last", LONG).join());
    }

    private static NoAnswer reasonOf(final CompletableFuture<?> answer) {
        return ((NoAnswerException)
                        assertThrows(CompletionException.class, answer::join).getCause())
                .reason();
    }

    @Test
    void shouldShowAValueThatTheCodecCannotReadAsAnError() {
        b.updateSelf(StoreKey.utf8("plan"), DEEP);
        final StoreKey<String> plan = StoreKey.of("plan", new Shallow());
        assertTrue(a.await(store -> store.storeKeys().contains("plan"), LONG));
        assertTrue(a.storeKeyValue(plan).get(b.nodeId()).decodeError().isPresent());
        assertThrows(CodecException.class, () -> a.value(b.nodeId(), plan));
    }

    @Test
    void shouldKeepOutAJoinerWhenTheCheckFailsAndLetInTheNext() {
        try (Gossiper stranger =
                        builder("stranger").joinTime(Duration.ofMillis(1)).build();
                Gossiper c = builder("c").build()) {
            assertFalse(
                    stranger.start(GossipStartConfiguration.seeds(a.address())).isJoined());
            assertTrue(a.await(store -> a.counters().get("joiners refused by the application") > 0, LONG));
            assertTrue(c.start(GossipStartConfiguration.seeds(a.address())).isJoined());
            assertEquals(0, a.counters().get("duty cycles failed"));
        }
    }

    @Test
    void shouldSayWhatIsWrongWhenTheQuorumProviderFails() {
        isQuorumBroken.set(true);
        a.updateNodeStatus(b.nodeId(), NodeStatus.DOWN);
        assertTrue(a.health().summary().contains("the quorum provider failed"), a.health()::summary);
        assertTrue(a.counters().get("packets sent, best effort") > 0);
        isQuorumBroken.set(false);
        assertTrue(a.await(store -> a.health().live(), LONG));
    }
}
