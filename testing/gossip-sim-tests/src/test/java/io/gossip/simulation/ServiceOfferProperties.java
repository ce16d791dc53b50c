package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.services.Endpoint;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

/** Readers accept every offer that the writer accepts. */
class ServiceOfferProperties {
    private final Services services =
            Services.of(VirtualCluster.builder().nodes(1).start().node("n0"));

    @Provide
    Arbitrary<String> hosts() {
        return Arbitraries.of("a", "1", "f", "10.0.0.1", ".", ":", "::", "%", "-", "_", "80")
                .list()
                .ofMinSize(1)
                .ofMaxSize(5)
                .map(parts -> String.join("", parts));
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.frequencyOf(
                Tuple.of(
                        9,
                        Arbitraries.strings()
                                .withChars("aZ1=.:/%İß你")
                                .ofMinLength(1)
                                .ofMaxLength(4)),
                Tuple.of(1, Arbitraries.strings().ofMaxLength(3)));
    }

    @Property(tries = 1_000)
    void shouldListAnOfferAsItWasMade(
            @ForAll("texts") final String service,
            @ForAll("hosts") final String host,
            @ForAll("texts") final String zone,
            @ForAll("texts") final String name,
            @ForAll("texts") final String value) {
        try {
            services.zone(zone)
                    .offer(service, Endpoint.at(80).host(host).version(value).metadata(name, value));
        } catch (final InvalidValueException e) {
            return;
        }
        assertEquals(Set.of(service.toLowerCase(Locale.ROOT)), services.names());
        final Instance instance = services.choose(service).orElseThrow();
        assertEquals(
                List.of(host, zone, value, Map.of(name, value)),
                List.of(instance.address().host(), instance.zone(), instance.version(), instance.metadata()));
        // A URI cannot contain the name of every interface.
        if (!host.matches(".*:.*%.*[-:%].*")) {
            assertEquals("http://" + instance.address(), instance.uri().toString());
        }
        services.withdraw(service);
    }

    @Example
    void shouldRefuseAHostWithAPortAndAcceptUsualOnes() {
        final InvalidValueException refusal =
                assertThrows(InvalidValueException.class, () -> Endpoint.at(80).host("shop:8080"));
        assertTrue(refusal.getMessage().contains("shop:8080"), refusal::getMessage);
        for (final String host :
                List.of("", "shop_orders", "shop.example.", "::1", "fe80::1%eth0", "::ffff:10.0.0.1")) {
            services.offer("web", Endpoint.at(80).host(host));
            assertEquals(1, services.instances("web").size(), host);
        }
    }
}
