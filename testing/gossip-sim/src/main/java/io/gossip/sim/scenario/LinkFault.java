package io.gossip.sim.scenario;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.util.Locale;
import java.util.stream.Stream;

/** What is wrong with all links of a node. */
public enum LinkFault {
    /** One way, inwards. */
    DEAF("can send, but receive nothing") {
        @Override
        void begin(final VirtualCluster cluster, final VirtualNode faulty) {
            others(cluster, faulty)
                    .forEach(other -> cluster.cut(other, faulty.id().value()));
        }
    },
    /** One way, outwards. */
    MUTE("can receive, but nothing they send arrives") {
        @Override
        void begin(final VirtualCluster cluster, final VirtualNode faulty) {
            others(cluster, faulty).forEach(other -> cluster.cut(faulty.id().value(), other));
        }
    },
    /** One way, inwards, in turns. */
    FLIP_FLOP("receive nothing every other 20 s") {
        @Override
        void begin(final VirtualCluster cluster, final VirtualNode faulty) {
            DEAF.begin(cluster, faulty);
        }

        @Override
        boolean isBadIn(final int phase) {
            return phase % 2 == 0;
        }
    },
    /** Both ways, by chance. */
    LOSSY("lose 80 % of what they send and receive") {
        @Override
        void begin(final VirtualCluster cluster, final VirtualNode faulty) {
            cluster.link(faulty.id().value(), LinkModel.lan().withLoss(LOSS));
        }
    };

    private static final double LOSS = 0.8;

    private final String words;

    LinkFault(final String words) {
        this.words = words;
    }

    abstract void begin(VirtualCluster cluster, VirtualNode faulty);

    /** Undoes it. */
    void end(final VirtualCluster cluster, final VirtualNode faulty) {
        final String id = faulty.id().value();
        others(cluster, faulty).forEach(other -> {
            cluster.mend(other, id);
            cluster.mend(id, other);
        });
        cluster.link(id, null);
    }

    /**
     * @param phase number of a phase, from 0
     * @return whether the links are bad then
     */
    boolean isBadIn(final int phase) {
        return true;
    }

    private static Stream<String> others(final VirtualCluster cluster, final VirtualNode faulty) {
        return cluster.nodes().stream()
                .filter(node -> node != faulty)
                .map(node -> node.id().value());
    }

    /** @return what nodes with such links do, in words */
    String words() {
        return words;
    }

    /** The name as it is typed. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
