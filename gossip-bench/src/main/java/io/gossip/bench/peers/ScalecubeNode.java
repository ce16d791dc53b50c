package io.gossip.bench.peers;

import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.transport.netty.tcp.TcpTransportFactory;
import java.util.List;

/** A scalecube-cluster node over TCP, with {@link ClusterConfig#defaultLanConfig}. */
final class ScalecubeNode implements PeerNode {
    private static final String ECHO = "echo";

    private final Cluster cluster;
    private final Listener listener;

    ScalecubeNode(final String name, final String seed, final Listener listener) {
        this.listener = listener;
        final List<String> seeds = seed.equals(NO_SEED) ? List.of() : List.of(seed);
        final ClusterConfig configuration = ClusterConfig.defaultLanConfig()
                .memberId(name)
                .externalHost(LOOPBACK)
                .membership(membership -> membership.seedMembers(seeds));
        cluster = new ClusterImpl(configuration)
                .transportFactory(TcpTransportFactory::new)
                .handler(self -> new Handler(self, listener))
                .startAwait();
    }

    @Override
    public String seed() {
        return cluster.member().address();
    }

    @Override
    public void broadcast(final String text) {
        cluster.spreadGossip(Message.fromData(text)).subscribe();
    }

    @Override
    public void request(final String target, final String text) {
        final Message request =
                Message.withData(text).qualifier(ECHO).correlationId(text).build();
        cluster.transport()
                .requestResponse(cluster.memberById(target).orElseThrow().address(), request)
                .subscribe(response -> listener.onEvent(Event.RECEIVED, response.data()));
    }

    private record Handler(Cluster self, Listener listener) implements ClusterMessageHandler {
        @Override
        public void onGossip(final Message gossip) {
            listener.onEvent(Event.RECEIVED, gossip.data());
        }

        /** Responses also arrive here, without a qualifier. */
        @Override
        public void onMessage(final Message message) {
            if (ECHO.equals(message.qualifier())) {
                final Message response = Message.withData(message.data())
                        .correlationId(message.correlationId())
                        .build();
                self.transport().send(message.sender(), response).subscribe();
            }
        }

        @Override
        public void onMembershipEvent(final MembershipEvent event) {
            if (event.isAdded()) {
                listener.onEvent(Event.JOINED, event.member().id());
            } else if (event.isRemoved()) {
                listener.onEvent(Event.FAILED, event.member().id());
            }
        }
    }
}
