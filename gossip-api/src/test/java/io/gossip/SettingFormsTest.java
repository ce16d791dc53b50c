package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.address.BindAddress;
import io.gossip.spi.file.SettingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms in which operators write settings, in code and from outside. No node is started. */
class SettingFormsTest {
    private static GossiperBuilder node() {
        return Gossiper.builder().nodeId("a");
    }

    private static GossiperBuilder configured(final String variable, final String value) {
        return node().configured(Map.of(variable, value), Map.of());
    }

    private static List<String> warningsOf(final Supplier<GossiperBuilder> settings) {
        final List<String> warnings = new ArrayList<>();
        SettingLog.redirect(warnings::add, settings);
        return warnings;
    }

    private static void assertOneWarning(final String part, final Supplier<GossiperBuilder> settings) {
        final List<String> warnings = warningsOf(settings);
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(
                warnings.get(0).startsWith("setting in doubt, ")
                        && warnings.get(0).contains(part),
                warnings::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.5, 10.0.0.5:7946",
        "shop-0.gossip, shop-0.gossip:7946",
        "[10.0.0.5]:8000, 10.0.0.5:8000",
        "[10.0.0.5], 10.0.0.5:7946",
        "[fd00::5], [fd00::5]:7946",
        "fd00::5, [fd00::5]:7946",
        "fd00::5:8000, [fd00::5:8000]:7946",
        "fe80::1%eth0, [fe80::1%eth0]:7946",
        "127.0.0.1/32, 127.0.0.1:7946",
        "127.0.0.1/32:0, 127.0.0.1:0"
    })
    void shouldAcceptAnAddressThatTheStrictParserRefuses(final String text, final String complete) {
        final NodeAddress expected = NodeAddress.parse(complete);
        assertEquals(expected, node().bind(text).configuration().bind());
        assertEquals(expected, configured("GOSSIP_BIND", text).configuration().bind());
        assertEquals(
                Optional.of(expected),
                configured("GOSSIP_ADVERTISE", text).configuration().advertise());
        assertThrows(InvalidValueException.class, () -> NodeAddress.parse(text));
    }

    @Test
    void shouldListenOnAllAddressesWhenOnlyAPortFollowsTheColon() {
        final NodeAddress all = new NodeAddress(BindAddress.ofAll(), 8000);
        assertEquals(all, node().bind(":8000").configuration().bind());
        assertEquals(Optional.of(all), node().http(":8000").operations().http());
        assertEquals(
                Optional.of(new NodeAddress("127.0.0.1", 8080)),
                node().http("8080").operations().http());
        assertThrows(InvalidValueException.class, () -> node().advertise(":8000"));
    }

    @Test
    void shouldAdvertiseTheBoundPortWhenNoneIsGiven() {
        assertEquals(
                Optional.of(new NodeAddress("10.0.0.5", 8000)),
                node().advertise("10.0.0.5").bind(":8000").configuration().advertise());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ":",
                "7946",
                "10.0.5",
                "10.0.0.5.7946",
                "10.0.0.256",
                ":65536",
                "[]:1",
                "[shop]:1",
                "[10.0.0.5]7946",
                "[10.0.0.5]:",
                "fd00::5:50000",
                "fe80::1%eth0:7946",
                "10.0.0.0/33",
                "10.0.0.0/8:",
                "a,b",
                "${POD_IP}",
                "udp://10.0.0.5:7946"
            })
    void shouldRefuseAMalformedAddressAndShowIt(final String text) {
        final String message = assertThrows(InvalidValueException.class, () -> node().bind(text))
                .getMessage();
        assertTrue(
                message.startsWith("bind is not of the form") && message.contains("address='" + text + "'"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd00::5:7946", "::1:8000", "fd00::7946", "2001:db8:0:0:0:0:1:7946"})
    void shouldWarnOnceWhenABareIpv6AddressEndsLikeAPort(final String text) {
        assertOneWarning("bind='" + text + "': an IPv6 address without brackets has no port", () -> node().bind(text));
        assertOneWarning(
                "from='environment variable GOSSIP_ADVERTISE': an IPv6", () -> configured("GOSSIP_ADVERTISE", text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"::", "fd00:10:244::12", "fd00::1:5", "fd00::5:beef", "[fd00::5:7946]", "[fd00::5]:7946"})
    void shouldNotWarnOfAnOrdinaryIpv6Address(final String text) {
        assertEquals(List.of(), warningsOf(() -> configured("GOSSIP_BIND", text)));
    }

    @ParameterizedTest
    @CsvSource({
        "${HOSTNAME}, the placeholder was not expanded",
        "shop-$(POD_NAME), the placeholder was not expanded",
        "$HOSTNAME, the placeholder was not expanded",
        "%COMPUTERNAME%, the placeholder was not expanded",
        "{{.Name}}, the placeholder was not expanded",
        "shop\u00A01, U+00A0",
        "shop\u202F1, U+202F",
        "shop\u200B1, U+200B"
    })
    void shouldKeepASuspiciousIdAndWarnOnce(final String id, final String reason) {
        assertEquals(
                NodeId.of(id),
                configured("GOSSIP_NODE_ID", id).configuration().node().nodeId());
        for (final String variable :
                List.of("GOSSIP_NODE_ID", "GOSSIP_CLUSTER_ID", "GOSSIP_MEMBERS", "GOSSIP_VOTERS")) {
            assertOneWarning(reason, () -> configured(variable, id));
        }
        assertOneWarning(reason, () -> node().nodeId(id));
        assertOneWarning(reason, () -> node().clusterId(id));
        assertOneWarning(reason, () -> node().members("a", id));
        assertOneWarning(reason, () -> node().voters("a, " + id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop 1", "süd-1", "Outer$Inner", "100%", "a%20b%20c"})
    void shouldNotWarnOfAnOrdinaryId(final String id) {
        assertEquals(
                List.of(), warningsOf(() -> configured("GOSSIP_NODE_ID", id).members("b,\u00A0" + id)));
    }

    @Test
    void shouldReadEachDurationInTheLongerFormsWithoutAWarning() {
        final Map<String, String> environment = Map.of(
                "GOSSIP_FORGET_FAILED_AFTER",
                "1m30s",
                "GOSSIP_LEAVE_TIMEOUT",
                "0",
                "GOSSIP_TOLERATED_PAUSE",
                "1.5s",
                "GOSSIP_WRITE_LINGER",
                "50",
                "GOSSIP_DUTY_TIME",
                "10 seconds");
        final GossiperBuilder builder = node();
        assertEquals(List.of(), warningsOf(() -> builder.configured(environment, Map.of())));
        assertEquals(Optional.of(Duration.ofSeconds(90)), builder.operations().forgetFailedAfter());
        assertEquals(Optional.of(Duration.ofMillis(1_500)), builder.operations().toleratedPause());
        assertEquals(Duration.ofMillis(50), builder.operations().writeLinger());
        assertEquals(Optional.of(Duration.ofSeconds(10)), builder.operations().dutyTime());
    }

    @Test
    void shouldReadEachStoreLimitAndKeepTheOthers() {
        final Map<String, String> environment = Map.of(
                "GOSSIP_MAX_KEY_LENGTH", "100 B",
                "GOSSIP_MAX_VALUE_LENGTH", "1MiB",
                "GOSSIP_MAX_KEYS_PER_OWNER", "5000",
                "GOSSIP_MAX_OWNERS", "50",
                "GOSSIP_MAX_UNDECLARED_OWNERS", "0",
                "GOSSIP_MAX_VERSION_JUMP", "10000000000",
                "GOSSIP_MAX_MEMORY", "2.5Gi");
        assertEquals(
                new StoreLimits(100, 1 << 20, 5_000, 50, 0, 10_000_000_000L, 5L << 29),
                node().configured(environment, Map.of()).configuration().node().limits());
        final StoreLimits own = StoreLimits.defaults().withMaxOwners(9);
        assertEquals(
                own.withMaxMemory(512 << 20),
                node().limits(own)
                        .configured(Map.of(), Map.of("gossip.max-memory", "512m"))
                        .configuration()
                        .node()
                        .limits());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GOSSIP_BYTE_BUDGET        | 1MB/s      | as in 64KiB
        GOSSIP_BYTE_BUDGET        | 5          | out of range [4096,
        GOSSIP_MAX_BYTE_BUDGET    | 9999999999g | out of range
        GOSSIP_EVENT_SLOTS        | 1001       | out of range [0, 1000]
        GOSSIP_QUEUE_BYTES        | 4GiB       | out of range
        GOSSIP_KEEP_EVENTS        | 2d         | out of range
        GOSSIP_MAX_KEYS_PER_OWNER | 1,024      | whole number
        GOSSIP_MAX_KEYS_PER_OWNER | 0          | maxKeysPerOwner=0
        GOSSIP_MAX_OWNERS         | 4294967297 | out of range
        GOSSIP_MAX_VALUE_LENGTH   | 4GiB       | out of range
        GOSSIP_MAX_VALUE_LENGTH   | 1.024KiB   | as in 64KiB
        GOSSIP_MAX_VALUE_LENGTH   | 1.5        | as in 64KiB
        GOSSIP_MAX_MEMORY         | lots       | as in 64KiB
        """)
    void shouldRefuseAMalformedLimitAndNameItsSource(final String variable, final String value, final String remedy) {
        final String message = assertThrows(InvalidValueException.class, () -> configured(variable, value))
                .getMessage();
        assertTrue(message.contains("='" + value + "' from='environment variable " + variable), message);
        assertTrue(message.contains(remedy), message);
    }

    @Test
    void shouldReadTransportOptionsAsOnePropertyEach(@TempDir final Path folder) throws IOException {
        final Path file = Files.writeString(
                folder.resolve("settings"), "gossip.transport-options.aB=1,2\ngossip.transport-options=c=3\n");
        final Map<String, String> environment = new HashMap<>(Map.of("GOSSIP_CONFIG", file.toString()));
        final Map<String, String> properties = Map.of("gossip.transport-options.c", "4");
        assertEquals(
                Map.of("aB", "1,2", "c", "4"),
                node().configured(environment, properties).configuration().transportOptions());
        environment.put("GOSSIP_TRANSPORT_OPTIONS", "d=5");
        assertEquals(
                Map.of("d", "5", "c", "4"),
                node().configured(environment, properties).configuration().transportOptions());
    }

    @Test
    void shouldReadEachMessageLimit() {
        final Map<String, String> environment = Map.of(
                "GOSSIP_EVENT_SLOTS", "500",
                "GOSSIP_EVENT_BYTES", "512KiB",
                "GOSSIP_KEEP_EVENTS", "1m30s",
                "GOSSIP_MAX_LENGTH", "100000",
                "GOSSIP_QUEUE_LENGTH", "9",
                "GOSSIP_QUEUE_BYTES", "1.5 MB",
                "GOSSIP_BYTES_PER_SECOND", "4g");
        assertEquals(
                MessageLimits.defaults()
                        .withEventSlots(500)
                        .withEventBytes(512 << 10)
                        .withKeepEvents(Duration.ofSeconds(90))
                        .withMaxLength(100_000)
                        .withQueueLength(9)
                        .withQueueBytes(3 << 19)
                        .withBytesPerSecond(4L << 30),
                node().configured(environment, Map.of()).messageLimits());
        assertOneWarning("milliseconds", () -> configured("GOSSIP_KEEP_EVENTS", "3600"));
    }

    @Test
    void shouldKeepTheOtherMessageLimitsAndTheDefaultRates() {
        final MessageLimits own = MessageLimits.defaults().withQueueLength(9);
        final GossiperBuilder builder =
                node().messageLimits(own).configured(Map.of(), Map.of("gossip.event-slots", "500"));
        assertEquals(own.withEventSlots(500), builder.messageLimits());
        assertFalse(builder.messageLimits().isRateSharedWithLeases());
        assertTrue(builder.operations().hasDefaultByteBudgets());
    }

    @Test
    void shouldAcceptLimitsThatDependOnEachOtherInAnyOrder() {
        final Map<String, String> needs = Map.of("gossip.byte-budget", "4MiB", "gossip.event-slots", "1000");
        final Map<String, String> room = Map.of("gossip.max-byte-budget", "8MiB", "gossip.max-keys-per-owner", "2048");
        for (final List<Map<String, String>> order : List.of(List.of(needs, room), List.of(room, needs))) {
            final GossiperBuilder builder =
                    node().maxByteBudget(100_000).limits(StoreLimits.defaults().withMaxKeysPerOwner(100));
            order.forEach(properties -> builder.configured(Map.of(), properties));
            assertEquals(4 << 20, builder.configuration().node().byteBudget());
            assertEquals(8 << 20, builder.operations().maxByteBudget().orElseThrow());
            assertEquals(1_000, builder.messageLimits().eventSlots());
        }
    }
}
