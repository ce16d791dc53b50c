package io.gossip.core.net.tcp;

import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;

/**
 * Enables TCP keep-alive on an idle connection. Firewalls drop the state of silent connections, some after a few minutes, and the exit of
 * the peer process would then go unnoticed.
 */
public final class KeepAlive {
    private static final String MODULE = "jdk.net";

    private KeepAlive() {}

    /**
     * Enables keep-alive. Without the module {@code jdk.net}, or where the system lacks the options, the first probe is sent after the
     * system's default time, usually two hours.
     *
     * @param channel an open channel
     * @throws IOException when an option cannot be set
     */
    public static void begin(final SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (ModuleLayer.boot().findModule(MODULE).isPresent()) {
            Seconds.set(channel);
        }
    }

    /** Loaded only when its module is present. */
    private static final class Seconds {
        /** After a minute of silence, three probes five seconds apart. */
        private static final Map<SocketOption<Integer>, Integer> VALUES = Map.of(
                ExtendedSocketOptions.TCP_KEEPIDLE, 60,
                ExtendedSocketOptions.TCP_KEEPINTERVAL, 5,
                ExtendedSocketOptions.TCP_KEEPCOUNT, 3);

        static void set(final SocketChannel channel) throws IOException {
            for (final Map.Entry<SocketOption<Integer>, Integer> option : VALUES.entrySet()) {
                if (channel.supportedOptions().contains(option.getKey())) {
                    channel.setOption(option.getKey(), option.getValue());
                }
            }
        }
    }
}
