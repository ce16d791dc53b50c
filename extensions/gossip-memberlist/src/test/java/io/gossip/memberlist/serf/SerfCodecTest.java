package io.gossip.memberlist.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.memberlist.Vector;
import io.gossip.memberlist.serf.SerfMessage.EventsAt;
import io.gossip.memberlist.serf.SerfMessage.JoinIntent;
import io.gossip.memberlist.serf.SerfMessage.LeaveIntent;
import io.gossip.memberlist.serf.SerfMessage.PastEvent;
import io.gossip.memberlist.serf.SerfMessage.Query;
import io.gossip.memberlist.serf.SerfMessage.Response;
import io.gossip.memberlist.serf.SerfMessage.State;
import io.gossip.memberlist.serf.SerfMessage.UserEvent;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MessageCodec;
import io.gossip.memberlist.wire.StreamCodec;
import io.gossip.memberlist.wire.StreamLimits;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimEnvelope;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.SwimMessage.Alive;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What agents of serf have sent: read as they meant it, and written again as they wrote it. */
class SerfCodecTest {
    private static final long ID = 449_796_744;

    private static Bytes body(final String vector) {
        final byte[] bytes = Vector.named(vector).bytes().toArray();
        return Bytes.copyOf(bytes, 1, bytes.length);
    }

    private static void assertSays(final SerfMessage expected, final Bytes body) {
        assertEquals(expected, SerfCodec.decodeOrNull(body));
        assertEquals(body, SerfCodec.encode(expected));
    }

    @Test
    void shouldReadAndWriteEveryMessage() {
        assertSays(new JoinIntent(1, "go-2"), body("serf-join"));
        assertSays(new LeaveIntent(6, "jvm-1", false), body("serf-leave"));
        assertSays(new UserEvent(2, "deploy", Bytes.ofText("from go"), true), body("serf-event"));
        final SwimEndpoint source = new SwimEndpoint(Bytes.of(new byte[] {127, 0, 77, 2}), 27_946);
        final Bytes question = Bytes.ofText("a question");
        assertSays(
                new Query(1, ID, source, "go-2", List.of(), Query.ACK, 0, 3_000_000_000L, "uptime", question),
                body("serf-query"));
        assertSays(new Response(1, ID, "go-2", true, Bytes.EMPTY), body("serf-response"));
    }

    @Test
    void shouldReadAndWriteTheStateOfAnExchange() {
        final Bytes stream = Vector.named("push-pull-serf").bytes();
        final StreamCodec codec = new StreamCodec(
                new SwimEnvelope(Bytes.EMPTY, SwimKeyRing.NONE, new Random(1)), true, new StreamLimits(1 << 16, 100));
        final PushPull state =
                (PushPull) codec.decode(stream.toArray(), stream.length(), true).message();
        final List<EventsAt> free = Collections.nCopies(512, EventsAt.NONE);
        assertSays(new State(1, Map.of("go-2", 0L), List.of(), 1, free, 1), state.userState());
    }

    @Test
    void shouldGiveBackEventsOfTheState() {
        final EventsAt events =
                new EventsAt(7, List.of(new PastEvent("a", Bytes.EMPTY), new PastEvent("b", Bytes.ofText("payload"))));
        final State state = new State(9, Map.of("x", 3L, "y", 4L), List.of("y"), 8, List.of(EventsAt.NONE, events), 2);
        assertEquals(state, SerfCodec.decodeOrNull(SerfCodec.encode(state)));
    }

    @Test
    void shouldReadTags() {
        final byte[] alive = Vector.named("alive").bytes().toArray();
        final Bytes meta = ((Alive) MessageCodec.decodeOrNull(alive, 0, alive.length)).meta();
        assertEquals(Map.of("n", "3", "role", "agent"), Tags.decode(meta));
        assertEquals(meta, Tags.encode(Map.of("n", "3", "role", "agent")));
        assertEquals(Map.of("role", "web"), Tags.decode(Bytes.ofText("web")));
        assertEquals(Map.of(), Tags.decode(Bytes.EMPTY));
    }
}
