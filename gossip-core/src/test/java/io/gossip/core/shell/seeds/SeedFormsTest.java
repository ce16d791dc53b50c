package io.gossip.core.shell.seeds;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeds as people write them, through the builder. */
class SeedFormsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.5:7946",
                " [::1]:7946 ",
                "gossip:7946",
                "file:7946",
                "dns+gossip:7946",
                "DNS+file:7946",
                "dns:gossip:7946",
                "dnssrv+_gossip._udp.shop.svc.cluster.local",
                "dnssrv+_gossip._udp.name.",
                "file:/etc/gossip/seeds",
                "file:seeds.txt"
            })
    void shouldTakeEachForm(final String seed) {
        assertDoesNotThrow(() -> Gossiper.builder().seeds(seed));
    }

    @ParameterizedTest
    @CsvSource({
        "'', host:port",
        "gossip, 'begin with one of [dns, dnssrv, file]'",
        "gossip:0, seedPort=0",
        "gossip:65536, host:port",
        "::1:7946, host:port",
        "http://gossip:80, host:port",
        "gossip 7946, host:port",
        "dns+gossip, address='gossip'",
        "dnssrv+gossip.shop, _gossip._udp",
        "dnssrv+_gossip._udp, fully qualified name",
        "dnssrv+_gossip._udp.a/b, fully qualified name",
        "file:, file:/path"
    })
    void shouldRefuseWhatIsMalformedAtOnceAndSayHowItIsWritten(final String seed, final String remedy) {
        final InvalidValueException error = assertThrows(
                InvalidValueException.class, () -> Gossiper.builder().seeds(seed));
        assertTrue(error.getMessage().contains(remedy), error.getMessage());
    }
}
