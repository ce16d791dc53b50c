package io.gossip.spi.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.InvalidValueException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpNetworkTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.255.0.1, true",
        "10.0.0.0/8, 11.0.0.1, false",
        "10.1.2.3/8, 10.200.0.1, true",
        "192.168.4.0/22, 192.168.7.255, true",
        "192.168.4.0/22, 192.168.8.0, false",
        "0.0.0.0/0, 1.2.3.4, true",
        "0.0.0.0/0, ::1, false",
        "127.0.0.1, 127.0.0.1, true",
        "127.0.0.1, 127.0.0.2, false",
        "fd00::/8, fd12::1, true",
        "fd00::/8, fe80::1, false",
        "::ffff:10.0.0.0/8, 10.0.0.1, true",
        "0.0.0.0/0, localhost, false",
        "::/0, node-1.example, false",
    })
    void shouldContainAddressesThatBeginAlikeAndNoNames(
            final String network, final String host, final boolean isInside) {
        assertEquals(isInside, IpNetwork.parse(network).contains(host));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/",
                "10.0.0.0/",
                "10.0.0.0/33",
                "10.0.0.0/-1",
                "10.0.0/8",
                "host/8",
                "::1/129",
                "10.0.0.0/8/8",
                "10.0.0.0/0x8"
            })
    void shouldRefuseWhatIsNoNetwork(final String text) {
        final String message = assertThrows(InvalidValueException.class, () -> IpNetwork.parse(text))
                .getMessage();
        assertEquals("must be a network like 10.0.0.0/8 or fd00::/8, network='" + text + "'", message);
    }
}
