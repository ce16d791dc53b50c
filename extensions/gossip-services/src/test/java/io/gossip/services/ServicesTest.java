package io.gossip.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.service.ServiceRecord;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServicesTest {
    private static final String LONG = "x".repeat(10_000);

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(4).seed(1).start();

    private Services at(final int node) {
        return Services.of(cluster.node("n" + node));
    }

    private void awaitInstances(final Services services, final int count) {
        cluster.await("all are known", () -> services.instances("billing").size() == count, Duration.ofSeconds(10));
    }

    /** Java prints an interface's IPv6 address with its name, and Docker names its bridges like this. */
    @Test
    void shouldListAnAddressWhenItsScopeIsNotValidInAUri() {
        final String host = "fd00:0:0:0:0:0:0:1%br-3f2a9c";
        at(1).offer("billing", Endpoint.at(80).host(host));
        final Services services = at(0);
        awaitInstances(services, 1);
        assertEquals(host, services.choose("billing").orElseThrow().address().host());
    }

    @Test
    void shouldSayWhereAndWhat() {
        at(1).zone("eu-1").offer("Billing", Endpoint.at(8443).https().version("2.3"));
        at(2).offer("billing", Endpoint.at(80).host("::1"));
        final Services services = at(0);
        awaitInstances(services, 2);
        final Instance first = services.instances("BILLING").get(0);
        assertEquals(NodeId.of("n1"), first.node());
        assertEquals("billing", first.service());
        assertEquals("eu-1", first.zone());
        assertEquals("2.3", first.version());
        assertEquals(URI.create("https://" + cluster.node("n1").address().host() + ":8443"), first.uri());
        assertEquals(
                URI.create("http://[::1]:80"),
                services.instances("billing").get(1).uri());
        assertEquals(Set.of("billing"), services.names());
        assertEquals(List.of(), services.instances("nobody"));
        assertEquals(Optional.empty(), services.choose("nobody"));
    }

    @Test
    void shouldBeInTheZoneOfTheNodeUnlessToldAnother() {
        cluster.write("n1", StoreKey.utf8("gossip.zone"), "eu-1");
        cluster.write("n2", StoreKey.utf8("gossip.zone"), "eu-1");
        at(1).offer("billing", 80);
        at(2).zone("eu-2").offer("billing", 80);
        final Services services = at(0);
        awaitInstances(services, 2);
        assertEquals(
                List.of("eu-1", "eu-2"),
                services.instances("billing").stream().map(Instance::zone).toList());
    }

    private Map<NodeId, Long> chosen(final Services services) {
        return IntStream.range(0, 3_000)
                .mapToObj(i -> services.choose("billing").orElseThrow().node())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    @Test
    void shouldStayInTheZoneAsFarAsItBearsThat() {
        at(1).zone("a").offer("billing", 80);
        at(2).zone("b").offer("billing", 80);
        final Services services = at(0).zone("a");
        awaitInstances(services, 2);
        assertEquals(Map.of(NodeId.of("n1"), 3_000L), chosen(services));
        at(3).zone("b").offer("billing", 80);
        awaitInstances(services, 3);
        // One of three instances for a half of all callers: it takes two thirds of their requests.
        final long here = chosen(services).get(NodeId.of("n1"));
        assertTrue(Math.abs(here - 2_000) < 150, () -> "here=" + here);
        assertEquals(3, chosen(services.zone("c")).size(), "a zone without any asks all");
    }

    @Test
    void shouldPreferWhoHasFewerRequests() {
        at(1).offer("billing", 80);
        at(2).offer("billing", 80);
        final Services services = at(0);
        awaitInstances(services, 2);
        final Instance busy = services.instances("billing").get(0);
        final OpenRequest request = busy.begin();
        assertEquals(Set.of(NodeId.of("n2")), chosen(services).keySet());
        request.close();
        request.close();
        assertEquals(2, chosen(services).size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "up",
                "up http",
                "up http 0",
                "up http 99999",
                "up http x",
                "up http 80 host=<b>",
                "up http 80 host=a@b",
                "up http 80 zone=a\u0007b",
                "up http 80 zone=a\u202Eb",
                "up http 80 version=a\tb"
            })
    void shouldPassOverWhatNobodyCanUse(final String record) {
        at(1).offer("billing", 80);
        cluster.write("n2", StoreKey.utf8("gossip.service:billing"), record);
        cluster.write("n3", StoreKey.utf8("gossip.service:billing"), "up http 80 zone=" + LONG);
        final Services services = at(0);
        awaitInstances(services, 1);
        cluster.run(Duration.ofSeconds(5));
        assertEquals(1, services.instances("billing").size());
    }

    /** Any member may write any key. */
    @Test
    void shouldPassOverKeysThatAreNoNames() {
        at(1).offer("billing", 80);
        for (final String name : List.of("", "a b", "x".repeat(200))) {
            cluster.write("n2", StoreKey.utf8("gossip.service:" + name), "up http 80");
        }
        final Services services = at(0);
        awaitInstances(services, 1);
        cluster.run(Duration.ofSeconds(5));
        assertEquals(Set.of("billing"), services.names());
        assertEquals(Set.of("billing"), at(2).names(), "nor does it trouble the one who wrote them");
    }

    @Test
    void shouldPassOverDetailsOfALaterRelease() {
        cluster.write("n2", StoreKey.utf8("gossip.service:billing"), "up http 80 colour=red word");
        awaitInstances(at(0), 1);
    }

    @Test
    void shouldRefuseWhatCannotBeANameAtOnce() {
        final Services services = at(0);
        for (final String name : List.of("", "a b", "a\nb", "a\u202Eb", LONG)) {
            final String message = assertThrows(InvalidValueException.class, () -> services.offer(name, 80))
                    .getMessage();
            assertTrue(message.length() < 300 && message.indexOf('\n') < 0, message);
            assertThrows(InvalidValueException.class, () -> services.instances(name));
        }
        assertThrows(InvalidValueException.class, () -> services.zone("a b"));
        assertThrows(InvalidValueException.class, () -> Endpoint.at(0));
        assertThrows(InvalidValueException.class, () -> Endpoint.at(80).host("a/b"));
        assertThrows(InvalidValueException.class, () -> Endpoint.at(80).version(LONG));
    }

    /** Its own values outlive a process, where it has a durable directory. */
    @Test
    void shouldWithdrawWhatAnEarlierProcessHasOffered() {
        try (Gossiper node = Gossiper.node("a").build()) {
            node.updateSelf(StoreKey.utf8("gossip.service:old"), "up http 80 by=before");
            final Services services = Services.of(node);
            assertEquals(Set.of(), services.names());
            services.offer("new", 80);
            assertEquals(Set.of("new"), Services.of(node).names());
        }
    }

    @Test
    void shouldGiveRequestsUnderWayTheDrainTime() {
        assertDrainsIn(Duration.ofMillis(250), at(1));
        assertDrainsIn(
                Duration.ofSeconds(5), at(2).drainTime(Duration.ofSeconds(5)).zone("eu-1"));
    }

    private void assertDrainsIn(final Duration time, final Services services) {
        services.offer("billing", 80);
        final CompletableFuture<Void> drained = services.drain("billing");
        cluster.run(time.minusMillis(1));
        assertFalse(drained.isDone());
        cluster.await("the server may stop", drained::isDone, Duration.ofMillis(200));
    }

    @Test
    void shouldRefuseADrainTimeOutOfRange() {
        final Services services = at(0);
        for (final Duration time : Arrays.asList(null, Duration.ofNanos(-1), Duration.ofMinutes(61))) {
            final String message = assertThrows(InvalidValueException.class, () -> services.drainTime(time))
                    .getMessage();
            assertTrue(message.contains("drainTime=" + time), message);
        }
    }

    @Test
    void shouldTellOfEachChange() throws InterruptedException {
        final BlockingQueue<List<String>> heard = new LinkedBlockingQueue<>();
        try (Gossiper node = Gossiper.node("a").build()) {
            final Services services = Services.of(node);
            try (Subscription watch = services.watch(
                    "billing",
                    list -> heard.add(list.stream().map(Instance::toString).toList()))) {
                assertEquals(List.of(), heard.poll(10, TimeUnit.SECONDS));
                services.offer("billing", Endpoint.at(80).host("b"));
                assertEquals(List.of("billing of a at b:80"), heard.poll(10, TimeUnit.SECONDS));
                services.drain("billing").join();
                assertEquals(List.of(), heard.poll(10, TimeUnit.SECONDS));
                services.withdraw("billing");
                assertEquals(0, watch.droppedCount());
            }
        }
    }

    private static List<String> ids(final List<Instance> instances) {
        return instances.stream().map(instance -> instance.node().value()).toList();
    }

    @Test
    void shouldReportEachStageInTheLifeOfAService() {
        final Services caller = at(0);
        final List<List<String>> live = new ArrayList<>();
        final List<List<String>> candidates = new ArrayList<>();
        caller.watch("billing", list -> live.add(ids(list)));
        caller.watchCandidates("billing", list -> candidates.add(ids(list)));
        final Services server = at(1);
        server.offer("billing", 80);
        cluster.run(Duration.ofSeconds(5));
        cluster.await("it is drained", server.drain("billing")::isDone, Duration.ofSeconds(2));
        assertEquals(Optional.empty(), caller.choose("billing"), "a drained instance is no fallback");
        server.offer("billing", 80);
        cluster.run(Duration.ofSeconds(5));

        cluster.crash("n1");
        cluster.run(Duration.ofMinutes(1));
        assertEquals(List.of(), caller.instances("billing"));
        assertEquals(Set.of(), caller.names());
        assertEquals(NodeId.of("n1"), caller.choose("billing").orElseThrow().node());

        cluster.restart("n1");
        cluster.run(Duration.ofSeconds(5));
        assertEquals(Optional.empty(), caller.choose("billing"), "the new process is not ready yet");
        at(1).offer("billing", 80);
        cluster.run(Duration.ofSeconds(5));
        final List<String> none = List.of();
        final List<String> one = List.of("n1");
        assertEquals(List.of(none, one, none, one, none, one), live);
        assertEquals(List.of(none, one, none, one, one, none, one), candidates);
    }

    @Test
    void shouldFallBackOnlyOnTheInstancesThatFailedLast() {
        IntStream.rangeClosed(1, 3).forEach(node -> at(node).offer("billing", 80));
        final Services caller = at(0);
        awaitInstances(caller, 3);
        cluster.crash("n1");
        cluster.run(Duration.ofMinutes(1));
        assertEquals(List.of("n2", "n3"), ids(caller.candidates("billing")));
        cluster.crash("n2");
        cluster.crash("n3");
        awaitInstances(caller, 0);
        assertEquals(List.of("n2", "n3"), ids(caller.candidates("billing")));
    }

    @Test
    void shouldPublishMetadataThatReadersOfTheRecordIgnore() {
        at(1).offer("billing", Endpoint.at(80).metadata("zone", "a=b").metadata("management.port", "81"));
        final Services caller = at(0);
        awaitInstances(caller, 1);
        assertEquals(
                Map.of("management.port", "81", "zone", "a=b"),
                caller.instances("billing").get(0).metadata());
        final ServiceRecord record = cluster.node("n0")
                .store()
                .value(NodeId.of("n1"), ServiceRecord.key("billing"))
                .orElseThrow();
        assertEquals(new ServiceRecord(true, false, 80, "", "", "", record.process()), record);
    }

    @Test
    void shouldRefuseMetadataThatARecordCannotHold() {
        final Endpoint endpoint = Endpoint.at(80);
        for (final String text : Arrays.asList(null, "", "a b", "a\nb", LONG)) {
            assertThrows(InvalidValueException.class, () -> endpoint.metadata(text, "value"));
            assertThrows(InvalidValueException.class, () -> endpoint.metadata("name", text));
        }
        assertThrows(InvalidValueException.class, () -> endpoint.metadata("a=b", "value"));
        Endpoint full = endpoint;
        for (int i = 10; i < 26; i++) {
            full = full.metadata("n".repeat(98) + i, "v".repeat(100));
        }
        final Endpoint largest = full;
        assertThrows(InvalidValueException.class, () -> largest.metadata("another", "value"));
        at(1).offer("billing", largest);
        awaitInstances(at(0), 1);
    }

    @Test
    void shouldNotAskWhomTheApplicationTakesForDead() {
        at(1).offer("billing", 80);
        at(2).offer("billing", 80);
        final Services services = at(0);
        awaitInstances(services, 2);
        final GossipStore store = cluster.node("n0").store();
        store.updateNodeStatus(NodeId.of("n1"), NodeStatus.DOWN);
        assertEquals(1, services.instances("billing").size());
    }
}
