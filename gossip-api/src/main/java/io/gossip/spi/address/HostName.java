package io.gossip.spi.address;

import io.gossip.InvalidValueException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;

/** Determines the host name of this machine or container. */
public final class HostName {
    private HostName() {}

    /**
     * {@return the host name}
     *
     * @param environment the environment variables, which hold the name in a container
     * @throws InvalidValueException if it cannot be determined
     */
    public static String of(final Map<String, String> environment) {
        final String variable = environment.getOrDefault("HOSTNAME", "");
        if (!variable.isBlank()) {
            return variable.strip();
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (final UnknownHostException e) {
            throw new InvalidValueException(
                    "no node id is set, and the host name, which is the default, cannot be found: set"
                            + " GOSSIP_NODE_ID, nodeId=null",
                    e);
        }
    }
}
