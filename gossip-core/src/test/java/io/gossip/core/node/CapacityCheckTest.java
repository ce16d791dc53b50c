package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.fixture.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node says what it has no room for, for as long as that is so; in virtual time. */
class CapacityCheckTest {
    private static final StoreKey<byte[]> SHORT = StoreKey.bytes("k");
    private static final StoreKey<byte[]> LONG = StoreKey.bytes("longer");

    private final Net net = new Net();

    private static NodeConfig config(final int n, final UnaryOperator<StoreLimits> limits) {
        return Cluster.config(n)
                .membershipMode(MembershipMode.OPEN)
                .limits(limits.apply(StoreLimits.defaults()))
                .build();
    }

    private static StoreLimits lowered(final StoreLimits limits, final String name, final int value) {
        return switch (name) {
            case "maxKeyLength" -> limits.withMaxKeyLength(value);
            case "maxValueLength" -> limits.withMaxValueLength(value);
            case "maxKeysPerOwner" -> limits.withMaxKeysPerOwner(value);
            default -> limits.withMaxMemory(value);
        };
    }

    @ParameterizedTest
    @CsvSource({"maxKeyLength, 5", "maxValueLength, 50000", "maxKeysPerOwner, 20", "maxMemory, 1048576"})
    @Tag("long")
    void shouldSayWhoseValuesItHasNoRoomForUntilItHas(final String name, final int value) {
        final Net.Peer own = net.start(0, config(0, limits -> lowered(limits, name, value)));
        final Net.Peer other = net.start(1, config(1, limits -> limits), 0);
        other.node.store().updateSelf(SHORT, new byte[100]);
        net.run(Duration.ofSeconds(5));
        assertEquals(List.of(), own.memory.findings());
        other.node.store().updateSelf(LONG, new byte[1]);
        other.node.store().updateSelf(batch -> {
            for (int i = 0; i < 30; i++) {
                batch.put(StoreKey.bytes("k" + i), new byte[60_000]);
            }
        });
        net.run(Duration.ofSeconds(10));
        for (int minute = 0; minute < (Boolean.getBoolean("long") ? 20 : 5); minute++) {
            final List<Finding> findings = own.memory.findings();
            assertEquals(1, findings.size(), "minute " + minute);
            assertEquals(FindingCode.VALUES_REFUSED, findings.get(0).code());
            assertEquals("node-1", findings.get(0).subject());
            assertTrue(findings.get(0).fact().contains(name + "=" + value), findings::toString);
            net.run(Duration.ofMinutes(1));
        }
        assertEquals(List.of(), other.memory.findings(), "where there is room");
        other.node.store().removeSelf(LONG);
        for (int i = 0; i < 30; i++) {
            other.node.store().removeSelf(StoreKey.bytes("k" + i));
        }
        net.run(Duration.ofMinutes(3));
        assertEquals(List.of(), own.memory.findings());
    }

    @Test
    void shouldSayThatItHasNoPlaceForMoreMembers() {
        final Net.Peer own = net.start(0, config(0, limits -> limits.withMaxOwners(3)));
        for (int n = 1; n <= 4; n++) {
            net.start(n, config(n, limits -> limits), 0);
        }
        net.run(Duration.ofMinutes(5));
        assertEquals(
                List.of(FindingCode.MEMBERS_REFUSED),
                own.memory.findings().stream().map(Finding::code).toList());
        assertTrue(own.memory.findings().get(0).fact().contains("maxOwners=3"));
    }

    @Test
    void shouldSayThatItHasNoPlaceForThoseWhomNobodyHasDeclared() {
        final Net.Peer own = net.start(
                0,
                Cluster.config(0)
                        .limits(StoreLimits.defaults().withMaxUndeclaredOwners(0))
                        .build());
        net.start(1, Cluster.config(1).build(), 0);
        net.run(Duration.ofMinutes(5));
        assertEquals(
                List.of(FindingCode.MEMBERS_REFUSED),
                own.memory.findings().stream().map(Finding::code).toList());
        assertTrue(own.memory.findings().get(0).fact().contains("maxUndeclaredOwners=0"));
    }
}
