package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.pod.Manifest;
import io.gossip.it.pod.Pod;
import io.gossip.it.pod.Pods;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Names are asked for all the time, and nothing hangs on the answers once pods have met. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Isolated("a starved process would be declared DOWN")
class SilentNamesIT {
    private static final String TWO_OF_THREE = "view UP shop-0=UP shop-1=UP shop-2=DOWN";
    private static final String WARNING = "log WARNING seeds not found";

    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldLoseNobodyWhileTheNameServerIsSilentAndSaySo(final TransportUnderTest transport) {
        // Else the JVM answers by itself for half a minute.
        final Manifest asking = Manifest.ofTheDocs().with("JDK_JAVA_OPTIONS", "-Dsun.net.inetaddr.ttl=1");
        try (Pods pods = Pods.createOrSkip(transport, asking)) {
            final List<Pod> both = List.of(pods.launch("shop-0"), pods.launch("shop-1"));
            both.forEach(pod -> pod.await(TWO_OF_THREE));
            pods.silenceNames();
            // Comes after more than a round of probes and the longest suspicion.
            both.forEach(pod -> pod.await(WARNING));
            pods.answerNames();
            for (final Pod pod : both) {
                pod.await("log INFO over, problem=seeds-not-found");
                assertEquals(1, pod.printed(WARNING).size(), pod::toString);
                assertEquals(List.of(), pod.printed("event MemberFailed"), pod::toString);
                assertEquals(List.of(), pod.printed("quorum lost"), pod::toString);
            }
        }
    }
}
