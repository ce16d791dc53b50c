package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The application has added {@code gossip-transport-tcp} beside the starter's UDP transport. */
@Tag("long")
class TransportTest {
    @ParameterizedTest
    @CsvSource({"gossip.transport=tcp, tcp", "gossip.enabled=true, udp"})
    void shouldUseTcpOnlyWhenThePropertyNamesIt(final String property, final String expected) {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(
                                GossipAutoConfigurationTest.Plain.class)
                        .web(WebApplicationType.NONE)
                        .bannerMode(Banner.Mode.OFF)
                        .properties(property, "gossip.bind=127.0.0.1:0", "spring.cloud.discovery.enabled=false")
                        .run();
                Gossiper peer = Gossiper.node("peer").transport(expected).build()) {
            peer.start(context.getBean(Gossiper.class).address());
            assertTrue(peer.await(store -> store.view().quorum().up() == 2, Duration.ofSeconds(30)));
        }
    }
}
