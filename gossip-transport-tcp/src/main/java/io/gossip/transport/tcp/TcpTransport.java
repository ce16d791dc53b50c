package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.ClosedTransport;
import io.gossip.core.net.stream.ListenSocket;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.core.net.stream.SocketTransport.Outside;
import io.gossip.spi.LabelledCounters;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportException;
import io.gossip.spi.TransportLayer;
import io.gossip.spi.address.BindAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;

/** Opens and closes the lanes. After a close it keeps only the counters and the addresses. */
final class TcpTransport extends TransportLayer {
    private final LabelledCounters<SocketCounter> counters;

    private TcpTransport(final TcpLanes lanes, final LabelledCounters<SocketCounter> counters) {
        super(lanes);
        this.counters = counters;
    }

    static TcpTransport open(final TransportConfiguration configuration, final Outside outside) {
        final TcpOptions options = TcpOptions.parse(configuration.options());
        final NodeAddress bind = configuration.bind();
        BindAddress.checkAdvertised(bind, configuration.advertise());
        final ListenSocket server = bind(bind);
        final LabelledCounters<SocketCounter> counters = new LabelledCounters<>(SocketCounter.class);
        try {
            return new TcpTransport(
                    new TcpLanes(server, configuration.advertise().orElse(bind), options, counters, outside), counters);
        } catch (final IOException e) {
            ListenSocket.close(server.channel(), e);
            throw new TransportException("cannot open a selector, bind=" + bind + " cause=" + e, e);
        } catch (final RuntimeException | Error e) {
            ListenSocket.close(server.channel(), e);
            throw e;
        }
    }

    private static ListenSocket bind(final NodeAddress bind) {
        final InetAddress host = BindAddress.find(bind);
        try {
            return ListenSocket.bind(host, bind.port());
        } catch (final IOException | UnsupportedOperationException e) {
            throw ListenSocket.failure(bind, "", host, e);
        }
    }

    @Override
    public Map<String, Long> countersByLabel() {
        return counters.byLabel();
    }

    @Override
    public void close() {
        replace(ClosedTransport.of(this)).close();
    }
}
