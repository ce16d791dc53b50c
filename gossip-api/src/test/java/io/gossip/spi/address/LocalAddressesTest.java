package io.gossip.spi.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.file.SettingLog;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Selects among the interfaces of an imaginary machine, whose resolver knows only the name {@code storage}. */
class LocalAddressesTest {
    private final List<String> lookups = new ArrayList<>();
    private final LocalAddresses machine = new LocalAddresses(
            Map.of(
                    "lo", addresses("::1", "127.0.0.1"),
                    "eth0", addresses("fe80::1%2", "fd00::5%2", "10.0.0.5"),
                    "eth1", addresses("192.168.1.5", "192.168.2.5"),
                    "eth2", addresses(),
                    "eth3", addresses("172.20.0.6", "172.20.0.5"),
                    "eth4", addresses("172.21.0.6", "fd04::5%6"),
                    "wg0", addresses("fe80::7%4", "fd07::7%4"),
                    "usb0", addresses("fe80::9%5"),
                    "storage", addresses("172.16.0.5")),
            Set.copyOf(addresses("172.20.0.6", "172.21.0.6")),
            this::lookUp);

    private static List<InetAddress> addresses(final String... literals) {
        return Stream.of(literals).map(IpLiteral::parseOrNull).toList();
    }

    private InetAddress[] lookUp(final String host) throws UnknownHostException {
        lookups.add(host);
        if (!host.equals("storage")) {
            throw new UnknownHostException(host);
        }
        return addresses("10.0.0.9").toArray(InetAddress[]::new);
    }

    private String bind(final String text) {
        return machine.select("bind", AddressText.parse(text), null);
    }

    private String advertise(final String text, final String bind) {
        return machine.select("advertise", AddressText.parse(text), NodeAddress.parse(bind));
    }

    @ParameterizedTest
    @CsvSource({
        "eth0, 10.0.0.5",
        "eth0:8000, 10.0.0.5",
        "eth3, 172.20.0.5",
        "eth4, 172.21.0.6",
        "172.20.0.6/32, 172.20.0.6",
        "lo, 127.0.0.1",
        "wg0, fd07::7",
        "usb0, fe80::9%5",
        "10.0.0.0/8, 10.0.0.5",
        "192.168.2.0/24:8000, 192.168.2.5",
        "fd00::/16, fd00::5",
        "[fd00::/16]:8000, fd00::5"
    })
    void shouldSelectTheAddressOfAnInterfaceOrANetwork(final String text, final String expected) {
        assertEquals(expected, bind(text));
        assertEquals(expected, advertise(text, "[::]:7946"));
    }

    @Test
    void shouldPreferANameThatResolvesAndLookUpNoOtherHost() {
        assertEquals("storage", bind("storage"));
        assertEquals("shop-0", bind("shop-0"));
        assertEquals("shop-0", advertise("shop-0", "0.0.0.0:7946"));
        assertEquals(List.of("storage"), lookups);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        eth1           | several addresses | candidates=[192.168.1.5, 192.168.2.5]
        192.168.0.0/16 | several addresses | candidates=[192.168.1.5, 192.168.2.5]
        eth2           | no address        | eth0=[10.0.0.5, fd00::5, fe80::1%2], eth1=
        100.64.0.0/10  | no address        | eth0=[10.0.0.5, fd00::5, fe80::1%2], eth1=
        """)
    void shouldNameTheCandidatesWhenThereAreNoneOrSeveral(
            final String text, final String fact, final String candidates) {
        final String message =
                assertThrows(InvalidValueException.class, () -> bind(text)).getMessage();
        assertTrue(message.startsWith(fact) && message.contains("bind='" + text + "'"), message);
        assertTrue(message.contains(candidates), message);
    }

    @Test
    void shouldNotAdvertiseThePrimaryAddressWhenTheNodeListensOnlyOnAnAlias() {
        final String message = assertThrows(InvalidValueException.class, () -> advertise("eth3", "172.20.0.6:7946"))
                .getMessage();
        assertTrue(message.startsWith("several addresses"), message);
        assertEquals("172.20.0.5", advertise("eth3", "172.20.0.5:7946"));
    }

    @Test
    void shouldAdvertiseOnlyAFamilyThatTheNodeListensOn() {
        assertEquals("fd00::5", advertise("eth0", "[fd00::5]:7946"));
        final String message = assertThrows(InvalidValueException.class, () -> advertise("wg0", "0.0.0.0:7946"))
                .getMessage();
        assertTrue(message.endsWith(BindAddress.FOR_BOTH_FAMILIES), message);
    }

    @ParameterizedTest
    @CsvSource({"ens5", "tailscale0"})
    void shouldWarnWithTheCandidatesWhenAnAdvertisedInterfaceDoesNotExist(final String name) {
        final List<String> warnings = new ArrayList<>();
        assertEquals(name, SettingLog.redirect(warnings::add, () -> advertise(name, "0.0.0.0:7946")));
        assertEquals(1, warnings.size());
        assertTrue(
                warnings.get(0).contains("advertise='" + name + "': no interface has this name"), warnings::toString);
        assertTrue(warnings.get(0).contains("eth0=[10.0.0.5"), warnings::toString);
    }

    @Test
    void shouldWarnWhenLinuxHasAnAdvertisedInterfaceThatTheJdkDoesNotList() {
        assumeTrue(Files.exists(Path.of("/proc/sys/net/ipv4/neigh/lo")));
        final LocalAddresses empty = new LocalAddresses(Map.of(), Set.of(), this::lookUp);
        final List<String> warnings = new ArrayList<>();
        SettingLog.redirect(
                warnings::add,
                () -> empty.select("advertise", AddressText.parse("lo"), NodeAddress.parse("0.0.0.0:7946")));
        assertEquals(1, warnings.size());
    }

    @ParameterizedTest
    @CsvSource({
        "fd00::1, 0.0.0.0:7946, 1",
        "10.0.0.5, [fd00::1]:7946, 1",
        "fd00::1, [::]:7946, 0",
        "10.0.0.5, [::]:7946, 0",
        "10.0.0.5, 0.0.0.0:7946, 0"
    })
    void shouldWarnWhenAnAdvertisedLiteralHasAFamilyThatIsNotBound(
            final String host, final String bind, final int count) {
        final List<String> warnings = new ArrayList<>();
        final NodeAddress advertised = SettingLog.redirect(
                warnings::add, () -> LocalAddresses.toAdvertise(AddressText.parse(host), NodeAddress.parse(bind)));
        assertEquals(new NodeAddress(host, 7946), advertised);
        assertEquals(count, warnings.size());
        warnings.forEach(warning -> assertTrue(warning.contains("bind=" + bind), warning));
    }
}
