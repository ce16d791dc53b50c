package io.gossip.it;

import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.memberlist.MessageListener;
import java.time.Duration;
import java.util.List;

/** Uses IPv6 addresses in a JVM without IPv6, and prints the outcome of each attempt. */
public final class WithoutIpv6Process {
    private static final String IPV4 = "127.0.0.1:0";
    private static final String IPV6 = "[::1]:0";

    private WithoutIpv6Process() {}

    public static void main(final String... arguments) {
        for (final String transport : List.of("udp", "aeron")) {
            attempt(transport + " bind", () -> start(node(transport).bind(IPV6)));
            attempt(transport + " seed", () -> start(node(transport).seeds("[::1]:1")));
        }
        attempt("http bind", () -> start(node("udp").http(IPV6)));
        attempt("memberlist bind", () -> member("bound", IPV6, IPV6).close());
        attempt("memberlist send", () -> {
            try (MemberlistNode six = member("six", IPV4, IPV6);
                    MemberlistNode four = member("four", IPV4, IPV4)) {
                four.join(List.of(new NodeAddress("127.0.0.1", six.address().port())));
                four.send("six", new byte[1]);
            }
        });
    }

    private static GossiperBuilder node(final String transport) {
        return Gossiper.node("a").transport(transport).bind(IPV4).joinTime(Duration.ofMillis(50));
    }

    private static void start(final GossiperBuilder builder) {
        try (Gossiper node = builder.build()) {
            node.start();
        }
    }

    private static MemberlistNode member(final String name, final String bind, final String advertise) {
        return MemberlistNode.start(
                MemberlistConfig.builder()
                        .name(name)
                        .bind(bind)
                        .advertise(NodeAddress.parse(advertise))
                        .build(),
                new byte[0],
                new MessageListener() {});
    }

    private static void attempt(final String name, final Runnable action) {
        try {
            action.run();
            System.out.println(name + ": ok");
        } catch (final GossipException e) {
            System.out.println(name + ": " + e.getClass().getSimpleName());
        }
    }
}
