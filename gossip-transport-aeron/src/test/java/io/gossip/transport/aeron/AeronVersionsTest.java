package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportException;
import io.gossip.spi.TransportProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of version numbers. {@link OlderAeronTest} runs the versions themselves. */
class AeronVersionsTest {
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "unknown, not been tested",
        "1.43.0, not been tested",
        "1.44.1, cannot limit the sessions",
        "1.47.4, cannot revoke",
        "1.52.0, not been tested",
        "1.55.0, not been tested",
        "2.48.0, not been tested"
    })
    void shouldWarnOfWhatAnExternalDriverCannotDo(final String version, final String expected) {
        AeronVersions.checkExternalDriver("1.48.0", warnings::add);
        AeronVersions.checkExternalDriver("1.54.1", warnings::add);
        AeronVersions.checkExternalDriver(version, warnings::add);
        assertEquals(1, warnings.size());
        assertTrue(
                warnings.get(0).contains(expected) && warnings.get(0).contains("found=" + version), warnings::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.43.0", "0.50.0"})
    void shouldNameBothVersionsWhenAeronIsTooOld(final String version) {
        final TransportException thrown = assertThrows(
                TransportException.class, () -> AeronVersions.require(version, version, true, warnings::add));
        assertTrue(
                thrown.getMessage().contains("found=" + version + " supported=1.44 to 1.51 and 1.54"),
                thrown::getMessage);
    }

    @Test
    void shouldAcceptLibrariesThatDoNotStateTheirVersion() {
        assertDoesNotThrow(
                () -> AeronVersions.require(AeronVersions.UNKNOWN, AeronVersions.UNKNOWN, true, warnings::add));
    }

    @Test
    void shouldNameBothVersionsWhenClientAndDriverDiffer() {
        final TransportException thrown = assertThrows(
                TransportException.class, () -> AeronVersions.require("1.50.0", "1.51.0", true, warnings::add));
        assertTrue(thrown.getMessage().contains("aeron-client=1.50.0 aeron-driver=1.51.0"), thrown::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.52.0", "1.55.0", "2.0.0"})
    void shouldOnlyWarnOfANewerVersion(final String version) {
        AeronVersions.require("1.54.3", "1.54.3", true, warnings::add);
        AeronVersions.require(version, version, true, warnings::add);
        assertEquals(1, warnings.size());
        assertTrue(
                warnings.get(0).contains("found=" + version + " supported=1.44 to 1.51 and 1.54"), warnings::toString);
    }

    @Test
    void shouldNameBothVersionsWhenLinkageFails() {
        final TransportProvider provider = AeronTransportProvider.reconnecting(() -> {
            throw new NoSuchMethodError("connect");
        });
        final String message = assertThrows(
                        TransportException.class,
                        () -> provider.open(new TransportConfiguration(
                                new NodeAddress("127.0.0.1", 0), Optional.empty(), Map.of())))
                .getMessage();
        assertTrue(
                message.contains("aeron-client=1.54.4") && message.contains("supported=1.44 to 1.51 and 1.54"),
                message);
    }
}
