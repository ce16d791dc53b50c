package io.gossip.services;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InstanceCacheTest {
    private static final NodeId PEER = NodeId.of("n1");

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(3).seed(1).start();
    private final Gossiper node = cluster.node("n0").gossiper();
    private final Services services = Services.of(node);

    @BeforeEach
    void offerOnThePeer() {
        Services.of(cluster.node("n1")).offer("web", Endpoint.at(80).metadata("weight", "2"));
        cluster.run(ofSeconds(5));
    }

    private List<Integer> ports() {
        return services.instances("web").stream()
                .map(instance -> instance.address().port())
                .toList();
    }

    @Test
    void shouldKeepTheListWhenOtherKeysChange() {
        final List<Instance> before = services.instances("web");
        cluster.write("n0", StoreKey.int64("load"), 1L);
        cluster.write("n1", StoreKey.int64("load"), 1L);
        // This one arrives in several chunks.
        cluster.write("n1", StoreKey.bytes("large"), new byte[20_000]);
        Services.of(cluster.node("n2")).offer("other", 80);
        cluster.await("both are known", () -> services.names().size() == 2, ofSeconds(1));
        assertSame(before, services.instances("web"));
        assertSame(before, services.instances("WEB"));
    }

    @Test
    void shouldDecodeOnlyTheOfferThatHasChanged() {
        final Instance before = services.instances("web").get(0);
        services.offer("web", 81);
        assertSame(before.metadata(), services.instances("web").get(1).metadata());
    }

    @Test
    void shouldShowOwnWritesAtOnceWhenAnotherObjectMakesThem() {
        final Services other = Services.of(node);
        assertEquals(List.of(80), ports());
        other.offer("web", 81);
        assertEquals(List.of(81, 80), ports());
        other.offer("web", 82);
        assertEquals(List.of(82, 80), ports());
        other.withdraw("web");
        assertEquals(List.of(80), ports());

        assertEquals(Set.of("web"), services.names());
        other.offer("own", 80);
        assertEquals(Set.of("own", "web"), services.names());
    }

    @Test
    void shouldShowADeclaredStatusAtOnce() {
        assertEquals(1, services.liveInstances("web").size());
        node.updateNodeStatus(PEER, NodeStatus.DOWN);
        assertEquals(List.of(), services.liveInstances("web"));
    }

    @Test
    void shouldCountOpenRequestsOnlyInTheObjectThatReturnedTheInstance() {
        try (OpenRequest request = services.choose("web").orElseThrow().begin()) {
            services.offer("web", 81);
            assertEquals(request.uri(), services.instances("web").get(1).uri());
            assertEquals(1, services.zone("a").instances("web").get(1).openRequests());
            assertEquals(0, Services.of(node).instances("web").get(1).openRequests());
        }
    }

    @Test
    void shouldEvictOnlyTheNamesWithoutAnOffer() {
        final InstanceCache cache = new InstanceCache(new RealServiceNode(node));
        final InstanceCache.Lookup offered = cache.get("WEB");
        final InstanceCache.Lookup unknown = cache.get("unknown");
        assertSame(unknown, cache.get("unknown"));
        for (int i = 0; i < InstanceCache.SPARE_NAMES; i++) {
            final Object _ = cache.get("unknown" + i);
        }
        assertSame(offered, cache.get("WEB"));
        assertNotSame(unknown, cache.get("unknown"));
    }

    @Test
    void shouldLeaveNothingInTheNodeWhenTheObjectIsDropped() {
        final WeakReference<Instance> cached =
                new WeakReference<>(Services.of(node).choose("web").orElseThrow());
        System.gc();
        assertNull(cached.get());
    }
}
