package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.JournalException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The adoption of a directory under another cluster id. */
final class JournalAdoptionTest {
    private static final NodeAddress PEER = NodeAddress.parse("127.0.0.1:1");
    private static final Optional<String> FORMER = Optional.of(DurableNode.OWNER.clusterId());

    @TempDir
    private Path root;

    private final SplittableRandom random = new SplittableRandom(1);

    private DurableNode start(
            final Path directory, final Disk disk, final String cluster, final Optional<String> former) {
        final JournalOwner owner = new JournalOwner(DurableNode.OWNER.nodeId(), cluster, former);
        return DurableNode.start(Journal.open(directory, owner, random, disk));
    }

    private static void fill(final Path directory, final Disk disk) {
        try (DurableNode node = DurableNode.start(directory, disk)) {
            node.put("a", "1", Duration.ofSeconds(5));
            node.peers(List.of(PEER));
            node.outbid(40);
            node.confirm();
        }
    }

    /** The length of the name decides whether the spare counter file can be reused. */
    @ParameterizedTest
    @ValueSource(strings = {"x", "CLUSTER", "a much longer name"})
    @Tag("long")
    void shouldKeepAllButThePeersWhereverThePowerFails(final String cluster) throws IOException {
        boolean hasCrashed = true;
        for (int call = 0; hasCrashed; call++) {
            final Path directory = root.resolve("crash" + call);
            final PowerLossDisk disk = new PowerLossDisk(directory, new SplittableRandom(1));
            fill(directory, disk);
            disk.crashAfter(call);
            try (DurableNode node = start(directory, disk, cluster, FORMER)) {
                node.confirm();
                hasCrashed = false;
            } catch (final ScriptedDisk.Crash e) {
                disk.losePower();
            }
            disk.crashAfter(-1);
            start(directory, disk, cluster, FORMER).close();
            try (DurableNode node = start(directory, disk, cluster, Optional.empty())) {
                assertEquals(Map.of("a", "1"), node.values());
                assertEquals(Map.of("a", 5_000_000_000L), node.timesLeft());
                assertEquals(Map.of(), node.journal().peers());
                assertEquals(List.of(), node.warnings());
                assertTrue(node.journal().counter() >= 42);
            }
        }
    }

    @Test
    void shouldKeepTheNewPeersWhenTheSettingStays() {
        fill(root, Disk.REAL);
        try (DurableNode node = start(root, Disk.REAL, "shop", FORMER)) {
            node.peers(List.of(PEER));
            node.confirm();
        }
        try (DurableNode node = start(root, Disk.REAL, "shop", FORMER)) {
            assertEquals(
                    Map.of(PEER, Optional.of(NodeId.of("peer-1"))),
                    node.journal().peers());
        }
    }

    @Test
    void shouldRefuseWhenTheFormerIdIsAnotherOne() {
        fill(root, Disk.REAL);
        final String message = assertThrows(
                        JournalException.class, () -> start(root, Disk.REAL, "shop", Optional.of("other")))
                .getMessage();
        assertTrue(message.contains("formerClusterId") && message.endsWith("to 'cluster'"), message);
    }
}
