package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyRecord.Held;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The members of a mixed cluster compute the assignment independently, so it must equal that of earlier releases. The checksums are the
 * results of release {@code edb0d722} for the same random records, and must never change.
 */
class ReleasedAssignmentTest {
    @ParameterizedTest
    @CsvSource({
        "600, 6, 3, 12, 272368950",
        "30, 30, 2, 200, 2156248250",
        "20, 8, 40, 3, 1992148167",
        "2, 200, 1, 1000, 786553574"
    })
    void shouldAssignAsTheReleaseDoes(
            final int clusters, final int maxMembers, final int maxDuties, final int maxShards, final long expected) {
        assertEquals(expected, checksum(clusters, maxMembers, maxDuties, maxShards));
    }

    /** Each cluster is assigned three times, and its members hold most of the previous assignment. */
    static long checksum(final int clusters, final int maxMembers, final int maxDuties, final int maxShards) {
        final Random random = new Random(maxMembers);
        final CRC32 checksum = new CRC32();
        for (int cluster = 0; cluster < clusters; cluster++) {
            final Map<String, Integer> duties = new TreeMap<>();
            for (int duty = random.nextInt(maxDuties); duty >= 0; duty--) {
                duties.put("duty" + duty, 1 + random.nextInt(maxShards));
            }
            Map<DutyPart, NodeId> assignment = Map.of();
            for (int round = 0; round < 3; round++) {
                assignment = ShardAssignment.of(records(1 + random.nextInt(maxMembers), duties, assignment, random));
                checksum.update(assignment.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return checksum.getValue();
    }

    private static Map<NodeId, DutyRecord> records(
            final int members,
            final Map<String, Integer> duties,
            final Map<DutyPart, NodeId> holders,
            final Random random) {
        final boolean isUniform = random.nextInt(3) == 0;
        final int ofRevision0 = random.nextInt(4 * members);
        final Map<NodeId, DutyRecord> records = new HashMap<>();
        for (int i = 0; i < members; i++) {
            final NodeId id = NodeId.of("n" + i);
            final Map<String, Integer> offers = new TreeMap<>(duties);
            final Set<DutyPart> declined = new HashSet<>();
            final Map<DutyPart, Held> held = new HashMap<>();
            holders.forEach((part, holder) -> {
                if (holder.equals(id) && random.nextInt(8) > 0) {
                    held.put(part, new Held(2, 1));
                }
            });
            if (!isUniform) {
                duties.forEach((duty, shards) -> {
                    // Includes shards beyond the end of the duty, and tokens that are absent, lower, equal or higher.
                    final int first = random.nextInt(shards + 1);
                    switch (random.nextInt(8)) {
                        case 0 -> offers.remove(duty);
                        case 1 -> offers.put(duty, 1 + random.nextInt(shards + 2));
                        case 2, 3 -> held.put(new DutyPart(duty, first), new Held(random.nextInt(4), 1));
                        default -> {}
                    }
                    for (int length = random.nextInt(16) - 12; length > 0; length--) {
                        declined.add(new DutyPart(duty, first + length - 1));
                    }
                });
            }
            records.put(id, new DutyRecord(offers, declined, held, Map.of(), 0, 0, i == ofRevision0 ? 0 : 3));
        }
        return records;
    }
}
