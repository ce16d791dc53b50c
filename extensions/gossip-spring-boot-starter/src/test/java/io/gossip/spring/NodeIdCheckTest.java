package io.gossip.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;

@Timeout(120)
@Tag("long")
class NodeIdCheckTest {
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({GossipAutoConfiguration.class, ServiceAutoConfiguration.class})
    static class Application {}

    private static ConfigurableApplicationContext run(final String name, final NodeAddress seed) {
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
                        "--gossip.expected-members=2");
    }

    @Test
    void shouldStartASuccessorBesideItsPredecessor() {
        try (Gossiper peer = Gossiper.node("peer").bind("127.0.0.1:0").build()) {
            peer.start();
            try (ConfigurableApplicationContext predecessor = run("shop-v1", peer.address());
                    LogCapture log = new LogCapture();
                    ConfigurableApplicationContext successor = run("shop-v2", peer.address())) {
                log.awaitMessage("gossip.node-id, nodeId=laptop");
                predecessor.stop();
                await().atMost(Duration.ofSeconds(40)).until(Services.of(peer)::names, Set.of("shop-v2")::equals);
                assertTrue(successor.isRunning());
            }
        }
    }

    @Test
    void shouldNameTheSettingWhenTheOnlySeedHasTheSameId() {
        try (Gossiper first = Gossiper.node("laptop").bind("127.0.0.1:0").build()) {
            first.start();
            try (LogCapture log = new LogCapture();
                    ConfigurableApplicationContext second = run("billing", first.address())) {
                log.awaitMessage("gossip.node-id, nodeId=laptop");
                assertTrue(second.isRunning());
            }
        }
    }
}
