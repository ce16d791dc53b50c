package io.gossip.bench.messages;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.blocks.MessageDispatcher;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG2;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.DiagnosticsHandler;

/** Three channels of JGroups over TCP on loopback, with reliable delivery and flow control. */
final class JGroupsMessages implements MessageCluster {
    /** With the default credit, a sender that never pauses can stall on a machine with few cores. */
    private static final int MULTICAST_CREDIT = 500_000;

    private final List<JChannel> channels = new ArrayList<>();
    private final List<MessageDispatcher> dispatchers = new ArrayList<>();
    private final AtomicLongArray received = new AtomicLongArray(NODES);

    JGroupsMessages() throws Exception {
        final InetSocketAddress seed = freeAddress();
        for (int i = 0; i < NODES; i++) {
            final int index = i;
            final JChannel channel = newChannel(index == 0 ? seed : freeAddress(), seed);
            channels.add(channel);
            dispatchers.add(new MessageDispatcher(channel, message -> {
                if (message.getDest() == null) {
                    received.incrementAndGet(index);
                }
                return Arrays.copyOfRange(
                        message.getArray(), message.getOffset(), message.getOffset() + message.getLength());
            }));
            channel.connect("messages");
        }
    }

    private static InetSocketAddress freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
        }
    }

    private static JChannel newChannel(final InetSocketAddress own, final InetSocketAddress seed) throws Exception {
        final TCP transport = new TCP();
        transport.setBindAddress(own.getAddress()).setBindPort(own.getPort());
        transport.tcpNodelay(true);
        transport.setDiagnosticsHandler(new DiagnosticsHandler().setEnabled(false));
        final TCPPING discovery = new TCPPING().initialHosts(List.of(seed));
        discovery.setPortRange(0);
        return new JChannel(
                transport,
                discovery,
                new FD_ALL3(),
                new VERIFY_SUSPECT2(),
                new NAKACK2().useMcastXmit(false),
                new UNICAST3(),
                new STABLE(),
                new GMS().printLocalAddress(false),
                new MFC().setMaxCredits(MULTICAST_CREDIT),
                new UFC(),
                new FRAG2());
    }

    @Override
    public void publish(final byte[] payload) throws Exception {
        dispatchers.get(0).castMessage(null, new BytesMessage(null, payload), RequestOptions.ASYNC());
    }

    @Override
    public long receivedEvents() {
        return Math.min(received.get(1), received.get(2));
    }

    @Override
    public CompletableFuture<?> ask(final byte[] payload) throws Exception {
        return dispatchers
                .get(0)
                .sendMessageWithFuture(new BytesMessage(channels.get(1).getAddress(), payload), RequestOptions.SYNC());
    }

    @Override
    public void close() {
        channels.forEach(JChannel::close);
    }
}
