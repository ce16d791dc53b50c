package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.task.TimedTask;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Many writes in a moment that do not replace each other. Write number n makes version n. */
class SeriesTest extends BroadcastFixture {
    private static final String VALUE = "x".repeat(64);

    @BeforeEach
    void beginWithPlenty() {
        begin(MEMBERS, Parts.PLENTY);
    }

    private static long atMs(final int ms) {
        return NOW_NS + ms * Cluster.MS;
    }

    private List<Sent> answered(final List<Sent> sent, final int ms) {
        sent.forEach(packet -> take(packet, atMs(ms)));
        return sent;
    }

    private List<Sent> writeNewKey(final String value, final int ms) {
        return write(StoreKey.utf8("k" + parts.store.self().version()), value, atMs(ms));
    }

    /** {@return what the fourth write sends, at 0 ms} */
    private List<Sent> beginSeries() {
        for (int i = 0; i < 3; i++) {
            assertEquals(8, answered(writeNewKey(VALUE, 0), 0).size());
        }
        return writeNewKey(VALUE, 0);
    }

    private static List<String> versions(final List<Sent> sent) {
        return Packets.all(sent, Heard.Chunk.class).stream()
                .map(chunk -> chunk.from() + ".." + chunk.target())
                .toList();
    }

    @Test
    void shouldSendOnlyWhatIsNewAndToThreeMembers() {
        assertEquals(List.of("3..4", "3..4", "3..4"), versions(beginSeries()));
    }

    @Test
    void shouldSendEachWriteOfOneKeyAtOnceHoweverLongItIs() {
        for (int i = 0; i < 10; i++) {
            assertEquals(8, answered(write("x".repeat(500), atMs(i)), i).size());
        }
    }

    @Test
    void shouldLetWritesWaitForEachOtherForFiveMilliseconds() {
        answered(beginSeries(), 0);
        for (int ms = 1; ms < 5; ms++) {
            assertEquals(List.of(), writeNewKey(VALUE, ms));
        }
        assertEquals(atMs(5), broadcaster.deadlineNs());
        assertEquals(List.of("4..8", "4..8", "4..8"), versions(answered(next(), 5)));
        assertEquals(TimedTask.NEVER, broadcaster.deadlineNs());
        assertEquals(List.of("8..9", "8..9", "8..9"), versions(writeNewKey(VALUE, 10)));
    }

    @Test
    void shouldNotWaitWhenHalfOfThePacketIsFull() {
        answered(beginSeries(), 0);
        assertEquals(List.of(), writeNewKey("x".repeat(400), 1));
        assertEquals(List.of("4..6", "4..6", "4..6"), versions(writeNewKey("x".repeat(400), 2)));
    }

    @Test
    void shouldSendWhatWaitsBeforeTheGoodbye() {
        answered(beginSeries(), 0);
        writeNewKey(VALUE, 1);
        broadcaster.flush(atMs(1));
        assertEquals(List.of("4..5", "4..5", "4..5"), versions(parts.transport.take()));
    }

    @Test
    void shouldTakeNobodysWordForWhereItsOwnBatchBegins() {
        answered(beginSeries(), 0);
        writeNewKey(VALUE, 1);
        writeNewKey(VALUE, 2);
        broadcaster.onBroadcastReceived(parts.identity.hash(), 5);
        assertEquals(List.of("4..6", "4..6", "4..6"), versions(next()));
    }

    @Test
    void shouldSendOnceWhatHasWaitedForTheBudget() {
        answered(beginSeries(), 0);
        parts.outbox.at(atMs(10));
        for (int version = 4; version < 7; version++) {
            parts.store.self().put(StoreKey.utf8("k" + version), VALUE);
            broadcaster.onPublish(parts.identity.hash(), version, false, atMs(10));
            broadcaster.spread(parts.identity.hash(), atMs(10));
        }
        assertEquals(List.of("4..7", "4..7", "4..7"), versions(next()));
    }

    @Test
    void shouldSendAgainFromWhereTheLostShareBegan() {
        answered(beginSeries().subList(1, 3), 0);
        parts.store.self().put(KEY, VALUE);
        broadcaster.onPublish(parts.identity.hash(), 4, false, atMs(1));
        assertEquals(List.of("3..5"), versions(next()));
    }

    /** A comparison has brought this node the first half of a batch. */
    @Test
    void shouldHandOnAllThatWasHandedToIt() {
        final RecentVersions recent = new RecentVersions();
        for (int version = 0; version < 10; version++) {
            recent.onPublish(1, version, false, NOW_NS);
        }
        recent.onBroadcastReceived(1, 8);
        assertEquals(8, recent.last(1));
    }

    @Test
    void shouldRememberOverAGapThatAnOwnerWritesOften() {
        answered(beginSeries(), 0);
        assertEquals(8, answered(writeNewKey(VALUE, 900), 900).size(), "a single write is no series");
        assertTrue(broadcaster.writesOften(parts.identity.hash()));
        writeNewKey(VALUE, 1_100);
        assertFalse(broadcaster.writesOften(parts.identity.hash()));
    }
}
