package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Enforces the order of the groups that the description of {@code io.gossip.store} names. It reads sources, because constants are inlined. */
class StoreGroupsTest {
    private static final Pattern NOT_CODE = Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*");
    private static final Pattern TYPE_NAME = Pattern.compile("(?<![.\\w])[A-Z]\\w+");

    /** Creates the entry classes of all groups, and belongs to none. */
    private static final String ASSEMBLY = "OwnRecordStore";

    private static final Set<String> BACKWARD_REFERENCES = Set.of(
            // A reader needs the log and the overwrites of one record together.
            "OwnerRecord -> OverwriteTable",
            // Reading and writing share one thread-local lookup.
            "SelfRecord -> ThreadScratch",
            // A restored record is validated like a delta from a peer.
            "SelfRecord -> ChunkEntries",
            // The owner must not raise its generation further than its peers accept.
            "SelfRules -> MergeRules",
            // The budget inspects the pending writes without copying their lengths.
            "CellBudget -> SelfWrite");

    /** A group may use the later ones. */
    private enum Group {
        READING("ViewReader CopyBuffer EditReader KeyCursor KnownKey SnapshotBuilder ThreadScratch VersionReader"),
        REPLICAS_AND_DELTAS(
                "PeerReplica ChunkCutter ChunkEntries CutRules DeltaSnapshot DeltaTransfers ExchangeMessage KeyBytes"
                        + " EditPlanner MergeRules Merger OwnerIndex OwnerTable PeerRecord PrefixChanges Stage"),
        OWN_RECORD("SelfRecord Expiries LogAllocator Overwrites SelfBatch SelfBlocks SelfLog SelfRules SelfWrite"),
        OVERWRITES("OverwriteTable Backoff CellBudget CellIndex CellPages DirtyCells OverwriteList SharedPageBudget"),
        LOG("OwnerRecord CompactionPolicy Entry FoldedProduct KeyLocator RepeatedSlot View ViewAppender ViewBuilder"
                + " ViewChange ViewDescriptor ViewRepeater Writes Edit RowRing Slack");

        private final String types;

        Group(final String types) {
            this.types = types;
        }
    }

    private final Map<String, Group> groups = new TreeMap<>();
    private final Map<String, String> internalSources = new TreeMap<>();

    @BeforeEach
    void read() throws IOException {
        for (final Group group : Group.values()) {
            Stream.of(group.types.split(" ", -1)).forEach(type -> groups.put(type, group));
        }
        try (Stream<Path> files =
                Files.list(GossipModule.root().resolve("gossip-store/src/main/java/io/gossip/store"))) {
            for (final Path file : files.toList()) {
                final String type = file.getFileName().toString().replace(".java", "");
                if (TYPE_NAME.matcher(type).matches() && !Files.readString(file).contains("\npublic ")) {
                    internalSources.put(
                            type, NOT_CODE.matcher(Files.readString(file)).replaceAll(""));
                }
            }
        }
        internalSources.remove(ASSEMBLY);
    }

    @Test
    void shouldAssignEachInternalTypeToAGroup() {
        assertEquals(groups.keySet(), internalSources.keySet());
    }

    @Test
    void shouldUseAnEarlierGroupOnlyWhereListed() {
        final Set<String> found = new TreeSet<>();
        groups.forEach((type, group) -> TYPE_NAME
                .matcher(internalSources.get(type))
                .results()
                .map(name -> name.group())
                .filter(used -> used.equals(ASSEMBLY)
                        || groups.getOrDefault(used, group).compareTo(group) < 0)
                .forEach(used -> found.add(type + " -> " + used)));
        assertEquals(new TreeSet<>(BACKWARD_REFERENCES), found);
    }
}
