package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;

@Timeout(120)
@Tag("long")
class NodeIdCheckTest {
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({GossipAutoConfiguration.class, ServiceAutoConfiguration.class})
    static class Application {}

    private static ConfigurableApplicationContext run(final String name, final NodeAddress seed, final String nodeId) {
        return new SpringApplicationBuilder(Application.class)
                .environment(new StandardEnvironment() {
                    @Override
                    public Map<String, Object> getSystemEnvironment() {
                        return Map.of("HOSTNAME", "laptop");
                    }
                })
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .run(
                        "--spring.application.name=" + name,
                        "--local.server.port=8123",
                        "--management.health.gossip.enabled=false",
                        "--gossip.bind=127.0.0.1:0",
                        "--gossip.seeds=" + seed,
                        "--gossip.expected-members=2",
                        "--gossip.node-id=" + nodeId);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRefuseASecondApplicationWithTheHostNameAsItsId(final boolean isSeededByTheFirst) {
        try (Gossiper peer = Gossiper.node("peer").bind("127.0.0.1:0").build()) {
            peer.start();
            final Services services = Services.of(peer);
            try (ConfigurableApplicationContext orders = run("orders", peer.address(), "")) {
                final Gossiper first = orders.getBean(Gossiper.class);
                assertEquals("laptop", first.nodeId().value());
                final NodeAddress seed = isSeededByTheFirst ? first.address() : peer.address();
                final Throwable cause = NestedExceptionUtils.getMostSpecificCause(assertThrows(
                        RuntimeException.class, () -> run("billing", seed, "").close()));
                assertTrue(cause.getMessage().contains("gossip.node-id, nodeId=laptop"), cause::toString);

                try (ConfigurableApplicationContext billing = run("billing", seed, "billing")) {
                    assertTrue(billing.isRunning());
                    assertTrue(
                            peer.await(
                                    store -> services.names().equals(Set.of("orders", "billing")),
                                    Duration.ofSeconds(20)),
                            () -> services.names() + " " + peer.view());
                }
            }
        }
    }
}
