package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import example.FailingApplication;
import io.gossip.GossipException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.NestedExceptionUtils;

@Tag("long")
class GossipFailureAnalyzerTest {
    private final GossipFailureAnalyzer analyzer = new GossipFailureAnalyzer();

    private static RuntimeException failureWith(final String property) {
        final SpringApplicationBuilder application = new SpringApplicationBuilder(FailingApplication.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties("gossip.bind=127.0.0.1:0", "spring.cloud.discovery.enabled=false");
        return assertThrows(
                RuntimeException.class, () -> application.run("--" + property).close());
    }

    @ParameterizedTest
    @ValueSource(strings = {"runner", "bean", "customizer"})
    void shouldKeepTheStackTraceWhenTheApplicationFails(final String place) {
        final RuntimeException failure = failureWith("fail=" + place);
        assertInstanceOf(GossipException.class, NestedExceptionUtils.getRootCause(failure));
        assertNull(analyzer.analyze(failure));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fail=builder",
                "gossip.unknown=1",
                "gossip.drain-time=soon",
                "gossip.keys=classpath:missing",
                "gossip.transport-options=wrong"
            })
    void shouldReportBrieflyWhenASettingIsWrong(final String property) {
        assertNotNull(analyzer.analyze(failureWith(property)));
    }

    @Test
    void shouldReportBrieflyWhenTheNodeCannotStart() throws IOException {
        try (DatagramSocket taken = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            assertNotNull(analyzer.analyze(failureWith("gossip.bind=127.0.0.1:" + taken.getLocalPort())));
        }
    }
}
