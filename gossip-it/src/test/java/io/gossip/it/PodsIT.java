package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.pod.Manifest;
import io.gossip.it.pod.Pod;
import io.gossip.it.pod.Pods;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pods of one service, set up from outside as a manifest does it, with the variables of that service in their environment. What the
 * operator is promised to see.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Isolated("a starved process would be declared DOWN")
class PodsIT {
    private static final Manifest MANIFEST = Manifest.ofTheDocs();

    private static final String TWO_OF_THREE = "view UP shop-0=UP shop-1=UP shop-2=DOWN";

    private static final String OK = "HTTP/1.1 200 OK";
    private static final String UNAVAILABLE = "HTTP/1.1 503 Service Unavailable";

    /** More than a round of probes and the longest suspicion in so small a cluster, with the manifests' tolerated pause. */
    private static final Duration DETECTION = Duration.ofSeconds(8);

    /** One is told by its address and one by its name; the first is back before it is missed, the other after that. */
    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldMeetAtOnceAndMissAPodOnceWhenItIsReplaced(final TransportUnderTest transport) {
        try (Pods pods = Pods.createOrSkip(transport, MANIFEST)) {
            final Manifest named = MANIFEST.with("GOSSIP_ADVERTISE", "shop-2.gossip:7946");
            final Pod staying = pods.launch("shop-0");
            final Pod byAddress = pods.launch("shop-1");
            final Pod byName = pods.launch("shop-2", named);
            for (final Pod pod : List.of(staying, byAddress, byName)) {
                pod.awaitAllUp(staying, byAddress, byName);
            }

            byAddress.kill();
            final long killedNs = System.nanoTime();
            final Pod soon = pods.launch("shop-1");
            awaitReturn(soon, killedNs, soon.address(), staying, byName);

            byName.kill();
            final long missedNs = staying.await("event MemberFailed shop-2");
            final Pod late = pods.launch("shop-2", named);
            awaitReturn(late, missedNs, "shop-2.gossip", staying, soon);
            final long backNs = System.nanoTime();
            staying.awaitNone("event MemberFailed", backNs, DETECTION);
            soon.awaitNone("event MemberFailed", backNs, Duration.ZERO);
            late.awaitNone("event MemberFailed", backNs, Duration.ZERO);
            assertTrue(staying.printed("event MemberFailed shop-1").size() <= 1, staying::toString);
            assertEquals(1, staying.printed("event MemberFailed shop-2").size(), staying::toString);
        }
    }

    private static void awaitReturn(final Pod returned, final long goneNs, final String host, final Pod... others) {
        for (final Pod other : others) {
            other.await(returned.name() + " " + host + ":" + Pods.PORT, goneNs);
        }
    }

    /** Its addresses of both kinds are the same pod, and so are this one's own. */
    @Test
    void shouldMeetOnceWhenTheServiceListsEachPodTwice() {
        final Manifest both = MANIFEST.withDualStack().with("GOSSIP_BIND", "[::]:7946");
        try (Pods pods = Pods.createOrSkip(TransportUnderTest.UDP, both)) {
            final Pod first = pods.launch("shop-0");
            final Pod second = pods.launch("shop-1");
            first.await(TWO_OF_THREE);
            second.await(TWO_OF_THREE);
            first.awaitNone("event MemberUpdated", Long.MIN_VALUE, DETECTION);
            assertEquals(1, first.printed("event MemberJoined").size(), first::toString);
        }
    }

    /** Nobody is listed before it is ready, and nobody gets ready alone. */
    @Test
    void shouldNameWhatTheServiceLacksWhenItListsReadyPodsOnly() {
        try (Pods pods = Pods.createOrSkip(TransportUnderTest.UDP, MANIFEST.with(Manifest.Listing.READY))) {
            for (final Pod pod : List.of(pods.launch("shop-0"), pods.launch("shop-1"))) {
                pod.await("publishNotReadyAddresses");
                assertTrue(
                        pod.printed("health ").stream().allMatch(line -> line.startsWith("health not-ready ")),
                        pod::toString);
                assertEquals(UNAVAILABLE, pods.probe(pod, "readiness"));
                assertEquals(OK, pods.probe(pod, "liveness"));
            }
        }
    }

    /** As the Deployment does it: one pod at a time, each with a name that nobody knew, in the image of the recipe. */
    @Test
    void shouldKeepTheQuorumWhileADeploymentReplacesItsPods() {
        try (Pods pods = Pods.createOrSkip(TransportUnderTest.UDP, Manifest.ofTheDeployment())) {
            final Pod staying = pods.launch("shop-6d4cf-k2x8p");
            final Pod first = pods.launch("shop-6d4cf-q7wzt");
            final Pod second = pods.launch("shop-6d4cf-v9hbn");
            staying.awaitAllUp(staying, first, second);
            assertEquals(OK, pods.probe(staying, "readiness"));
            final String told = pods.ask(staying, 8_080, "/cluster.json");
            assertTrue(told.contains("\"hasValues\":false"), "values are for this machine only: " + told);
            first.terminate();
            staying.await("log INFO member left, node=" + first.name());
            final Pod next = pods.launch("shop-85bd7-q7wzt");
            staying.await("event MemberJoined " + next.name());
            next.await("health ready");
            assertEquals(List.of(), staying.printed("quorum lost"));
            assertEquals(List.of(), staying.printed("member failed"));
        }
    }

    /** Two of three declared members are well; one tells an address where nobody listens, one is not declared, one leaves. */
    @Test
    void shouldTellBothSidesWhyAPodIsNotShownAndWhoSaidGoodBye() {
        try (Pods pods = Pods.createOrSkip(TransportUnderTest.UDP, MANIFEST)) {
            final Pod well = pods.launch("shop-0");
            final Pod leaving = pods.launch("shop-1");
            well.await(TWO_OF_THREE);
            leaving.await(TWO_OF_THREE);

            final Pod unreachable = pods.launch("shop-2", MANIFEST.with("GOSSIP_ADVERTISE", Pods.POD_IP + ":7999"));
            pods.launch("x-9", MANIFEST.with("GOSSIP_MEMBERS", "shop-[0-2],x-9"));
            final String told = unreachable.address() + ":7999";
            final String seen = unreachable.address() + ":" + Pods.PORT;
            for (final Pod pod : List.of(unreachable, well)) {
                final String warning = "log WARNING cannot be reached";
                pod.await(warning);
                final String first = pod.printed(warning).get(0);
                assertTrue(first.contains(told) && first.contains(seen), pod::toString);
            }

            well.await("log WARNING hidden, node=x-9");
            well.await("problem hidden");

            leaving.terminate();
            well.await("log INFO member left, node=shop-1");
            well.awaitNone("member failed", Long.MIN_VALUE, DETECTION);
            assertEquals(1, well.printed("log WARNING cannot be reached").size(), well::toString);
            final List<String> warnings = unreachable.printed("log WARNING cannot be reached");
            assertEquals(warnings.stream().distinct().toList(), warnings, "one for each who says so");
            assertEquals(List.of(), well.printed("shop-2=UP"));
        }
    }
}
