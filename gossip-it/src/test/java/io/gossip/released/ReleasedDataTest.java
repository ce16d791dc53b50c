package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.GossiperConfiguration;
import io.gossip.KeyUse;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.cli.command.RootCommand;
import io.gossip.cli.control.RunDirectory;
import io.gossip.core.shell.counters.CountersReading;
import io.gossip.store.journal.Journal;
import io.gossip.store.journal.JournalOwner;
import io.gossip.store.journal.Recovered;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** Files that releases wrote, copied before use. They open, with all that is in them. */
class ReleasedDataTest {
    /** Name of the key in the key files. */
    private static final String KEY = "ae2d4dcb";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void shouldReadEveryValueOfADurableDirectory(final Release release) throws IOException {
        final StoredData stored = StoredData.of(release);
        release.copyDurableDirectory(folder);
        try (Gossiper node = Gossiper.builder()
                .nodeId(stored.node())
                .clusterId(StoredData.CLUSTER)
                .durableDirectory(folder)
                .build()) {
            stored.values()
                    .forEach((key, value) -> assertArrayEquals(
                            new Object[] {value},
                            new Object[] {node.value(node.nodeId(), key).orElse(null)},
                            key::name));
            assertEquals(
                    stored.values().keySet().stream()
                            .map(StoreKey::name)
                            .collect(Collectors.toCollection(TreeSet::new)),
                    node.storeKeys(),
                    "and what was deleted stays so");
            assertEquals(stored.counter() + 1, node.metaInfo().generation().counter(), "the next life");
        }
    }

    /** Which no user sees: how long a value may stay, and whom to ask for the others. */
    @ParameterizedTest
    @EnumSource
    void shouldReadTimesToLiveAndPeersOfADurableDirectory(final Release release) throws IOException {
        final StoredData stored = StoredData.of(release);
        release.copyDurableDirectory(folder);
        final JournalOwner owner = new JournalOwner(NodeId.of(stored.node()), StoredData.CLUSTER);
        try (Journal journal = Journal.open(folder, owner, new SplittableRandom(1))) {
            final Recovered recovered = journal.recovered();
            assertEquals(Map.of(StoredData.LEASE.name(), stored.lease().toNanos()), recovered.timesLeft());
            assertEquals(stored.peers(), List.copyOf(recovered.peers().keySet()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadEveryCounterOfAFile(final Release release) throws IOException {
        final Path file = folder.resolve("counters");
        release.unpackCounters(file);
        final CountersReading reading = CountersReading.read(file);
        assertEquals(StoredData.of(release).node(), reading.node().value());
        assertTrue(reading.heartbeatMs() > reading.startMs(), reading::toString);
        assertEquals(release.lines("counters.txt"), StoredData.lines(reading));
    }

    @ParameterizedTest
    @EnumSource
    void shouldPrintTheCountersOfAnAgent(final Release release) throws IOException {
        final Map<String, String> environment = Map.of("XDG_RUNTIME_DIR", folder.toString());
        final NodeId node = NodeId.of(StoredData.of(release).node());
        release.unpackCounters(RunDirectory.open(folder.resolve("gossip")).countersOf(node));
        final StringWriter out = new StringWriter();
        final CommandLine command = RootCommand.commandLine(environment).setOut(new PrintWriter(out));
        assertEquals(0, command.execute("stat", "--json"));
        assertTrue(out.toString().contains("\"packets accepted\":"), out::toString);
    }

    /** What is set in system properties wins over the file, whose paths are those of a folder that is not here. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIRST")
    void shouldUnderstandSettingsAndReadTheKeyFile(final Release release) throws IOException {
        System.setProperty(
                "gossip.config", release.copy("cluster.properties", folder).toString());
        System.setProperty("gossip.keys", release.copy("keys", folder).toString());
        try (Gossiper node = Gossiper.builder()
                .configured()
                .transport("udp")
                .joinTime(Duration.ZERO)
                .build()) {
            final GossiperConfiguration configuration = node.configuration();
            assertEquals(
                    StoredData.of(release).node(), configuration.node().nodeId().value());
            assertEquals(StoredData.CLUSTER, configuration.node().clusterId());
            assertEquals(MembershipMode.OPEN, configuration.node().membershipMode());
            assertEquals(1, configuration.node().expectedMembers());
            assertEquals(new NodeAddress("127.0.0.1", 0), configuration.bind());
            node.start();
            assertTrue(node.httpAddress().isPresent());
            assertEquals(
                    List.of(KEY), node.keys().uses().stream().map(KeyUse::id).toList());
        } finally {
            System.clearProperty("gossip.config");
            System.clearProperty("gossip.keys");
        }
    }
}
