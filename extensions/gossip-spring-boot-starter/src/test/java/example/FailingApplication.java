package example;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.spring.GossiperCustomizer;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Fails at the place that the property {@code fail} names. Its package makes its stack frames differ from the library's. */
@EnableAutoConfiguration
public class FailingApplication {
    @Value("${fail:}")
    private String place;

    @Bean
    ApplicationRunner runner(final Gossiper node) {
        failIn("bean");
        return arguments -> node.messenger()
                .ask(node.nodeId(), Question.utf8("prices"), "", Duration.ofSeconds(5))
                .join();
    }

    @Bean
    GossiperCustomizer customizer() {
        return builder -> {
            failIn("customizer");
            builder.nodeId("a").expectedMembers(place.equals("builder") ? -1 : 1);
        };
    }

    private void failIn(final String current) {
        if (place.equals(current)) {
            NodeId.of("");
        }
    }
}
