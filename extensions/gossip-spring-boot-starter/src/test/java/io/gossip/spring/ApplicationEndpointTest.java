package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class ApplicationEndpointTest {
    /** The node listens on 127.0.0.1 and advertises 127.0.0.9, as it would behind a NAT. */
    @ParameterizedTest
    @CsvSource({
        "'', http://127.0.0.9:8123",
        "0.0.0.0, http://127.0.0.9:8123",
        "::, http://127.0.0.9:8123",
        "127.0.0.1, http://127.0.0.9:8123",
        "127.0.0.2, http://127.0.0.2:8123",
        "::1, http://[0:0:0:0:0:0:0:1]:8123",
        "[::1], http://[0:0:0:0:0:0:0:1]:8123"
    })
    void shouldOfferTheAddressAtWhichTheServerIsReached(final String serverAddress, final String uri) {
        final StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of(
                                "spring.application.name",
                                "orders",
                                "gossip.bind",
                                "127.0.0.1:0",
                                "server.address",
                                serverAddress,
                                "local.server.port",
                                8123,
                                "local.management.port",
                                8123)));
        try (Gossiper node = Gossiper.node("a")
                .bind("127.0.0.1:0")
                .advertise("127.0.0.9:7946")
                .build()) {
            node.start();
            final ApplicationEndpoint application = new ApplicationEndpoint(node, environment);
            final Services services = Services.of(node);
            services.offer(application.service(), application.endpoint().orElseThrow());
            final Instance offered = services.instances("orders").get(0);
            assertEquals(uri, offered.uri().toString());
            assertEquals(Map.of(), offered.metadata(), "there is no separate management server");
            assertEquals(offered.uri(), new GossipRegistration(application, node.nodeId(), "").getUri());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "[127.0.0.1]", "127.0.0.1/32:0"})
    void shouldRecognizeTheBindAddressOfTheNodeInEachForm(final String bind) {
        final StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("gossip.bind", bind, "server.address", "127.0.0.1")));
        try (Gossiper node =
                Gossiper.node("a").bind(bind).advertise("127.0.0.9:7946").build()) {
            assertEquals("127.0.0.9", new ApplicationEndpoint(node, environment).host());
        }
    }
}
