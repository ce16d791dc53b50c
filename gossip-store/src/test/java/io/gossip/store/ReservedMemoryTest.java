package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.store.memory.Memory;
import io.gossip.store.memory.Segment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory that a store takes from the JVM follows the size of its records. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("platform")
final class ReservedMemoryTest {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final KeyedHash HASH = KeyedHash.of("reserved", "1");
    private static final byte[] VALUE = new byte[60_000];

    /** Segments for small blocks, which are not given back. */
    private static final long SHARED_LENGTH = 600_000;

    private final OwnRecordStore owner = open(OWNER, StoreLimits.defaults());

    private static OwnRecordStore open(final NodeId id, final StoreLimits limits) {
        return OwnRecordStore.open(id, new Generation(1, 1), HASH, limits, 1);
    }

    private static void fill(final OwnRecordStore store, final int keys) {
        for (int i = 0; i < keys; i++) {
            store.self().put(StoreKey.bytes("k" + i), VALUE);
        }
    }

    private static void assertFollows(final int keys, final long reserved) {
        assertTrue(reserved <= 3.5 * keys * VALUE.length + SHARED_LENGTH, "keys=" + keys + " reserved=" + reserved);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowTheOwnRecordAsItGrowsAndShrinks(final boolean hasCounter) {
        final Memory memory = owner.record(OWNER).memory();
        for (int i = 0; i < 600; i++) {
            owner.self().put(StoreKey.bytes("k" + i / 3), VALUE);
            if (hasCounter) {
                owner.self().putLong(StoreKey.int64("counter"), i);
            }
            owner.replica().rootHash(); // a duty cycle
            owner.self().unpin();
            assertFollows(i / 3 + 1, memory.peakReserved());
        }
        owner.replica().rootHash(); // pins the largest block
        for (int i = 10; i < 200; i++) {
            owner.self().remove(StoreKey.bytes("k" + i));
        }
        owner.self().unpin();
        assertFollows(10, memory.reserved());
    }

    @ParameterizedTest
    @ValueSource(ints = {82, 100, 116, 200})
    void shouldFollowTheRecordThatAJoinerLoads(final int keys) {
        fill(owner, keys);
        final OwnRecordStore joiner = open(NodeId.of("joiner"), StoreLimits.defaults());
        joiner.replica().hold(OWNER);
        final OwnerDigest digest = new OwnerDigest();
        MergeOutcome outcome;
        do {
            final ChunkBuffer chunk = ChunkBuffer.limited(16, Long.MAX_VALUE);
            joiner.replica().digest(HASH.of(OWNER), digest);
            owner.replica().cut(digest, chunk);
            outcome = joiner.replica().merge(chunk);
        } while (outcome == MergeOutcome.STAGED);
        assertEquals(MergeOutcome.PUBLISHED, outcome);
        final Memory memory = joiner.record(OWNER).memory();
        assertFollows(keys, memory.peakReserved());
        joiner.replica().release(OWNER);
        assertFollows(0, memory.reserved());
    }

    @Test
    void shouldCountAnUnfinishedDownloadAsMemoryThatItsReleaseFrees() {
        fill(owner, 20);
        final OwnRecordStore store = open(NodeId.of("joiner"), StoreLimits.defaults());
        final Replica joiner = store.replica();
        joiner.hold(OWNER);
        final Memory memory = store.record(OWNER).memory();
        final OwnerDigest digest = new OwnerDigest();
        final ChunkBuffer chunk = ChunkBuffer.limited(16, Long.MAX_VALUE);
        joiner.digest(HASH.of(OWNER), digest);
        owner.replica().cut(digest, chunk);
        assertEquals(MergeOutcome.STAGED, joiner.merge(chunk));
        final long before = memory.used();
        final long gain = joiner.usedMemory(HASH.of(OWNER));

        joiner.release(OWNER);

        assertTrue(gain >= 16L * VALUE.length, "gain=" + gain);
        assertEquals(before - gain, memory.used());
    }

    @Test
    void shouldReuseAReleasedSegmentThatWasNotCollectedYet() {
        final Memory memory = new Memory(Long.MAX_VALUE, true);
        final long address = memory.allocate(1_000_000);
        final Segment segment = memory.segment(address);
        memory.free(address);
        assertEquals(0, memory.reserved());
        assertSame(segment, memory.segment(memory.allocate(900_000)));
    }

    @Test
    void shouldNameMaxMemoryWhenThatIsReached() {
        final OwnRecordStore small = open(OWNER, StoreLimits.defaults().withMaxMemory(2_000_000));
        final String message = assertThrows(LimitExceededException.class, () -> fill(small, 100))
                .getMessage();
        assertTrue(message.contains("maxMemory=2000000"), message);
    }

    @Test
    void shouldNameTheLimitOfTheJvmWhenThatIsReached() throws Exception {
        final Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxDirectMemorySize=48k",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Filler.class.getName())
                .redirectErrorStream(true)
                .start();
        final String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(output.contains("raise -XX:MaxDirectMemorySize") && !output.contains("maxMemory"), output);
    }

    static final class Filler {
        private Filler() {}

        public static void main(final String[] arguments) {
            fill(open(OWNER, StoreLimits.defaults()), 100);
        }
    }
}
