package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.Gossiper;
import io.gossip.services.Endpoint;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

class ServiceCatalogTest {
    private static DiscoveryClient clientAmong(final int members) {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(members).start();
        cluster.nodes().forEach(member -> Services.of(member).offer("web", 8080));
        cluster.run(Duration.ofSeconds(3));
        final Gossiper node = cluster.node("n0").gossiper();
        return new ServiceClients.Blocking(new ServiceCatalog(Services.of(node), node));
    }

    private static long garbage(final Supplier<Object> call) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            final Object _ = call.get();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }

    @Test
    void shouldAllocateOnlyTheResultForEachMember() {
        final DiscoveryClient small = clientAmong(2);
        final DiscoveryClient large = clientAmong(12);
        assertEquals(12, large.getInstances("web").size());
        assertEquals(List.of("web"), large.getServices());

        final long forTenInstances =
                -garbage(() -> small.getInstances("web")) + garbage(() -> large.getInstances("web"));
        // Spring's instance with its maps takes about 220 bytes, and decoding an offer ten times as much.
        assertTrue(forTenInstances <= 10 * 400, "bytes=" + forTenInstances);
        final long forNames = -garbage(small::getServices) + garbage(large::getServices);
        assertTrue(forNames <= 200, "bytes=" + forNames);
    }

    @Test
    void shouldNotShareAnInstanceThatACallerChanges() {
        final DiscoveryClient client = clientAmong(2);
        client.getInstances("web").get(0).getMetadata().put("weight", "2");
        assertEquals(Map.of(), client.getInstances("web").get(0).getMetadata());
    }

    @ParameterizedTest
    @CsvSource({"shop_orders, shop_orders", "::1, [::1]"})
    void shouldListTheHostAsItWasOffered(final String offered, final String listed) {
        final Gossiper node =
                VirtualCluster.builder().nodes(1).start().node("n0").gossiper();
        final Services services = Services.of(node);
        services.offer("web", Endpoint.at(80).host(offered));
        final ServiceInstance instance =
                new ServiceCatalog(services, node).instances("web").get(0);
        assertEquals(listed, instance.getHost());
        assertEquals("http://" + listed + ":80", instance.getUri().toString());
    }
}
