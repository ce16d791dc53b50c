package io.gossip.it;

import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.NodeStatus;
import java.time.Duration;
import java.util.Map;

/** Starts nodes without seeds on the default port, and prints what becomes of each. It needs a network namespace of its own. */
public final class NoSettingsProcess {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private NoSettingsProcess() {}

    /** Each argument is one setting, with which a further node is tried. */
    public static void main(final String... settings) {
        try (Gossiper first = Gossiper.builder().configured().build();
                Gossiper second = Gossiper.node("second").build()) {
            first.start();
            System.out.println(first.address() + " up=" + first.awaitStatus(NodeStatus.UP, TIMEOUT));
            second.start(first.address());
            System.out.println(
                    "joined=" + second.await(seen -> seen.view().quorum().up() == 2, TIMEOUT));
        }
        for (final String setting : settings) {
            final String[] pair = setting.split("=", -1);
            try (Gossiper node = Gossiper.builder()
                    .configured(Map.of("HOSTNAME", "a"), Map.of("gossip." + pair[0], pair[1]))
                    .build()) {
                node.start();
                System.out.println(node.address());
            } catch (final GossipException e) {
                System.out.println(e.getMessage().replaceFirst(", bind=.*", ""));
            }
        }
    }
}
