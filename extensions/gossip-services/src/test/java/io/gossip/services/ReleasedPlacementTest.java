package io.gossip.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.spi.service.PlaceRecord;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The members of a mixed cluster compute the placement independently, so it must equal that of earlier releases. The checksums are the
 * results of release {@code edb0d722} for the same random records, and must never change.
 */
class ReleasedPlacementTest {
    private static final int KEYS = 40;

    @ParameterizedTest
    @CsvSource({
        "300, 8, 4, 10, 2286272121",
        "60, 60, 1, 4, 1806504641",
        "40, 150, 5, 100, 3599607268",
        "40, 100, 200, 12, 835912680",
        "6, 2000, 3, 5, 1378636488"
    })
    void shouldPlaceAsTheReleaseDoes(
            final int clusters, final int maxMembers, final int maxZones, final int maxCopies, final long expected) {
        assertEquals(expected, checksum(clusters, maxMembers, maxZones, maxCopies));
    }

    static long checksum(final int clusters, final int maxMembers, final int maxZones, final int maxCopies) {
        final Random random = new Random(maxMembers);
        final CRC32 checksum = new CRC32();
        for (int cluster = 0; cluster < clusters; cluster++) {
            final RendezvousTable table = new RendezvousTable(
                    records(random.nextInt(maxMembers + 1), 1 + random.nextInt(maxZones), random),
                    1 + random.nextInt(maxCopies));
            for (int key = 0; key < KEYS; key++) {
                checksum.update(table.owners(random.nextLong()).toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return checksum.getValue();
    }

    /** The zones differ in size, and the weights are equal, similar, or spread over their whole range. */
    private static Map<NodeId, PlaceRecord> records(final int members, final int zones, final Random random) {
        final int spread = random.nextInt(3);
        final Map<NodeId, PlaceRecord> records = new HashMap<>();
        for (int i = 0; i < members; i++) {
            final int weight = spread == 2 ? 1 << random.nextInt(20) : 1_000 + spread * random.nextInt(2_000);
            final int firstDraw = random.nextInt(zones);
            final int zone = Math.min(firstDraw, random.nextInt(zones));
            records.put(NodeId.of("n" + i), new PlaceRecord(weight, zone == 0 ? "" : "z" + zone, ""));
        }
        return records;
    }
}
