package io.gossip.core.shell;

import static io.gossip.core.shell.KeyLines.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossiperBuilder;
import io.gossip.KeyUse;
import io.gossip.NodeCounter;
import io.gossip.QuorumProvider;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.shell.WiredNodes.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tables of which keys a real node accepts and uses after its list has changed, with or without a transport. */
@Timeout(60)
class KeyChangeTableTest {
    private static final Duration GRACE = Duration.ofMinutes(10);
    /** Leaves time for a failover and a visit before the grace ends. */
    private static final Duration MARGIN = Duration.ofSeconds(20);

    private final WiredNodes nodes = new WiredNodes();

    @TempDir
    private Path directory;

    private Supply supply;
    private State state;
    private Host guard;

    enum Supply {
        PROGRAM,
        FILE
    }

    /** The state of the node when its keys change. */
    enum State {
        RUNNING,
        /** It has never had a transport. */
        STANDBY,
        /** It has become a standby member, and has closed its transport. */
        WITHDRAWN,
        STOPPED,
        /** It has not been started yet. */
        CREATED
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # supply | state     | suspended | keys    | new keys | removed key
            PROGRAM  | RUNNING   | false     | 1       | 2        | 1
            PROGRAM  | RUNNING   | true      | 1       | 2        | 1
            PROGRAM  | RUNNING   | false     | 2 plain | 2        |
            PROGRAM  | STANDBY   | false     | 1       | 2        | 1
            PROGRAM  | STANDBY   | true      | 1       | 2        | 1
            PROGRAM  | WITHDRAWN | true      | 2 plain | 2        |
            PROGRAM  | STOPPED   | false     | 1       | 2        | 1
            PROGRAM  | STOPPED   | true      | 1       | 2        | 1
            PROGRAM  | CREATED   | false     | 1       | 2        | 1
            FILE     | RUNNING   | false     | 1       | 2        | 1
            FILE     | STANDBY   | false     | 2 plain | 2        |
            FILE     | STANDBY   | true      | 1       | 2        | 1
            FILE     | WITHDRAWN | false     | 1       | 2        | 1
            """)
    void shouldAcceptARemovedKeyForTenMinutes(
            final Supply supply,
            final State state,
            final boolean isSuspended,
            final String keys,
            final String newKeys,
            final String removed)
            throws IOException {
        begin(supply, state, keys);
        // An earlier suspension must not count towards the grace.
        guard.suspend(Duration.ofHours(1));
        change(newKeys);
        if (isSuspended) {
            guard.suspend(GRACE.minus(MARGIN));
        } else {
            nodes.run(GRACE.minus(MARGIN));
        }
        goOnline();

        assertTrue(hears(removed), "within the grace");
        nodes.run(MARGIN);
        assertFalse(hears(removed), "after the grace");
        assertTrue(hears("2"), "the listed key");
    }

    /** A later rotation drops the line that revokes the key. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # supply | state     | keys    | new keys | old key | heard
            PROGRAM  | RUNNING   | 1       | 2 -1     | 1       | false
            PROGRAM  | RUNNING   | 2 plain | 2 -plain |         | false
            PROGRAM  | STANDBY   | 1       | 2 -1     | 1       | false
            PROGRAM  | STOPPED   | 1       | 2 -1     | 1       | false
            PROGRAM  | STOPPED   | 1       | 2 1      | 1       | true
            FILE     | RUNNING   | 1       | 2 -1     | 1       | false
            FILE     | STANDBY   | 1       | 2 -1     | 1       | false
            FILE     | STANDBY   | 1       | 2 1      | 1       | true
            FILE     | WITHDRAWN | 2 plain | 2 -plain |         | false
            """)
    void shouldRefuseAKeyAtOnceWhenItIsRevoked(
            final Supply supply,
            final State state,
            final String keys,
            final String newKeys,
            final String oldKey,
            final boolean isHeard)
            throws IOException {
        begin(supply, state, keys);
        change(newKeys);
        change("3 2");
        goOnline();

        assertEquals(isHeard, hears(oldKey));
        assertTrue(hears("3"), "the listed key");
    }

    /** The seed has only the old key, or none, and so can decrypt a packet only if the node still sends with that. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # supply | state   | keys    | new keys | minutes | seed's key | readable
            PROGRAM  | STANDBY | 1 plain | 1        | 0       |            | true
            PROGRAM  | STANDBY | 1 plain | 1        | 10      |            | false
            PROGRAM  | STOPPED | 1 plain | 1 -plain | 0       |            | false
            FILE     | STANDBY | 1 plain | 1        | 10      |            | false
            FILE     | STOPPED | 1 plain | 1 -plain | 0       |            | false
            FILE     | STOPPED | 1       | 2 -1     | 0       | 1          | false
            FILE     | CREATED | 1       | 2 -1     | 0       | 1          | false
            # A stopped node learns of a change of its file at its next start.
            FILE     | STOPPED | 1       | 2        | 60      | 1          | true
            """)
    void shouldUseTheCurrentKeysFromItsFirstPacket(
            final Supply supply,
            final State state,
            final String keys,
            final String newKeys,
            final int minutes,
            final String seedKey,
            final boolean isReadable)
            throws IOException {
        begin(supply, state, keys);
        change(newKeys);
        nodes.run(Duration.ofMinutes(minutes));
        final Host seed = nodes.start("10.0.0.2", node("seed", seedKey));
        final List<Sent> packets = nodes.intercept(guard, seed);
        if (state == State.STANDBY) {
            final Object _ = guard.node.joinAsync(List.of(seed.address));
            guard.activate("own");
        } else {
            guard.node.start(seed.address);
        }
        nodes.run(WiredNodes.JOIN);

        assertFalse(packets.isEmpty());
        assertEquals(isReadable, seed.receive(packets) + seed.count(NodeCounter.PACKETS_HELD) > 0);
    }

    /** The withdrawn key is in its grace period, so the first request uses it. Only the seed's answer to a challenge shows the right one. */
    @ParameterizedTest
    @CsvSource({"PROGRAM, STOPPED", "PROGRAM, STANDBY", "FILE, STANDBY"})
    void shouldJoinWhenARotationHasBeenTakenBack(final Supply supply, final State state) throws IOException {
        begin(supply, state, "1");
        change("2 1");
        change("1");
        final Host seed = nodes.start("10.0.0.2", node("seed", "1"));

        goOnline();
        final Object _ = guard.node.joinAsync(List.of(seed.address));
        nodes.run(Duration.ofSeconds(5));

        assertEquals(2, seed.node.view().members().size());
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepItsKeysAndReportTheFileWhileThatIsMissingOrInvalid(final State state) throws IOException {
        begin(Supply.FILE, state, "1");
        Files.delete(file());
        if (!isStarted()) {
            guard.node.start();
        }
        nodes.runUntil(() -> guard.reports("key-file"));
        write("1");
        nodes.runUntil(() -> !guard.reports("key-file"));
        Files.writeString(file(), "no key");
        nodes.runUntil(() -> guard.reports("key-file"));

        guard.node.stop(Duration.ZERO);
        guard.activate("own");
        guard.node.start();
        guard.node.doWork();

        assertTrue(guard.reports("key-file"));
        assertTrue(hears("1"));
        assertFalse(hears(null));
    }

    private void begin(final Supply from, final State initial, final String keys) throws IOException {
        supply = from;
        state = initial;
        write(keys);
        final GossiperBuilder builder =
                supply == Supply.FILE ? node("guard", null).keyFile(file()) : node("guard", keys);
        guard = nodes.add("10.0.0.1", builder.clusterDomain("own").quorumProvider(QuorumProvider.failureDomains()));
        guard.activate(state == State.STANDBY ? "other" : "own");
        if (state != State.CREATED) {
            guard.node.start();
            nodes.run(Duration.ofSeconds(1));
        }
        if (state == State.STOPPED) {
            guard.node.stop(Duration.ZERO);
        } else if (state == State.WITHDRAWN) {
            guard.activate("other");
            nodes.runUntil(() -> !guard.hasTransport());
        }
        assertEquals(state == State.RUNNING, guard.hasTransport());
    }

    private boolean isStarted() {
        return state != State.STOPPED && state != State.CREATED;
    }

    /** Changes the list, and waits until a started node has learned of that. */
    private void change(final String keys) throws IOException {
        if (supply == Supply.PROGRAM) {
            guard.node.keys().replace(KeyLines.of(keys));
            nodes.run(Duration.ofSeconds(1));
            return;
        }
        write(keys);
        final List<String> ids = Arrays.stream(keys.split(" "))
                .filter(key -> !key.startsWith("-"))
                .map(KeyLines::id)
                .toList();
        nodes.runUntil(() -> !isStarted() || listedIds().equals(ids));
    }

    private List<String> listedIds() {
        return guard.node.keys().uses().stream()
                .filter(use -> use.endsIn().isEmpty())
                .map(KeyUse::id)
                .toList();
    }

    private void goOnline() {
        guard.activate("own");
        if (!isStarted()) {
            guard.node.start();
        }
        nodes.runUntil(guard::hasTransport);
    }

    private boolean hears(final String keyOrNull) {
        final long before = guard.count(NodeCounter.PACKETS_ACCEPTED);
        nodes.join("10.0.0.2", node("visitor", keyOrNull), guard).kill();
        return guard.count(NodeCounter.PACKETS_ACCEPTED) > before;
    }

    private Path file() {
        return directory.resolve("keys");
    }

    /** A temporary file is accessible only to its owner, and the move keeps the node from reading half of it. */
    private void write(final String keys) throws IOException {
        final Path next = Files.write(Files.createTempFile(directory, "keys", ""), List.of(KeyLines.of(keys)));
        Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE);
    }
}
