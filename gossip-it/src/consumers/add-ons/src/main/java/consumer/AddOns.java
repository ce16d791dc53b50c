package consumer;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import io.gossip.grpc.GossipTargets;
import io.gossip.memberlist.GoNode;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.services.Services;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Uses all optional modules in one program: metrics, HTTP, services, gRPC, locks and memberlist. */
public final class AddOns {
    private AddOns() {}

    public static void main(final String... arguments) throws IOException {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        final MemberlistConfig config =
                MemberlistConfig.builder().name("go").bind("127.0.0.1:0").build();
        try (Gossiper node = Gossiper.node("a")
                        .http("0")
                        .dutyTime(Duration.ofSeconds(1))
                        .build();
                Duties duties = Duties.of(node, "a");
                GossipMetrics metrics = new GossipMetrics(node);
                GoNode other = GoNode.start(config, "shop", "v2", "")) {
            metrics.bindTo(registry);
            node.start();
            System.out.println("up="
                    + registry.get("gossip.members").tag("state", "up").gauge().value());
            final URI live = URI.create("http://" + node.httpAddress().orElseThrow() + "/live");
            System.out.println("live=" + ((HttpURLConnection) live.toURL().openConnection()).getResponseCode());
            System.out.println("store=" + other.store().nodeId());
            final Services services = Services.of(node);
            services.offer("billing", 8080);
            System.out.println(
                    "chosen=" + services.choose("billing").orElseThrow().node());
            try (GossipTargets targets = GossipTargets.register(services)) {
                System.out.println("target=" + targets.getDefaultScheme());
            }
            final Optional<DutyLock> lock = duties.tryTake("cleanup", Duration.ofMinutes(1));
            System.out.println("locked=" + lock.orElseThrow().holds());
            lock.orElseThrow().close();
        }
    }
}
