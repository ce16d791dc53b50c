package io.gossip.transport.aeron;

import io.gossip.spi.address.BindAddress;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;

/**
 * The reason why a driver cannot bind an address. The driver reports it only as text that depends on the system and the locale, so this
 * process briefly binds the address itself. An external driver runs in the same network namespace.
 */
enum AddressRefusal {
    /** No interface has the address, so a retry is pointless. */
    NOT_LOCAL("not an address of this machine", "; " + BindAddress.FOR_ONE_ELSEWHERE),
    /** Another socket is bound to the address. */
    IN_USE("address in use", "; " + BindAddress.FOR_ONE_IN_USE),
    /** The address is in use, or the port is privileged. The JDK throws the same exception for both. */
    IN_USE_OR_PRIVILEGED("address in use, or the port requires privileges", "; " + BindAddress.FOR_ONE_IN_USE),
    /** Any other reason, including a conflict that has just ended. */
    OTHER("cannot bind", "");

    /** Most systems reserve lower ports for privileged processes. */
    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

    private final String fact;
    private final String remedy;

    AddressRefusal(final String fact, final String remedy) {
        this.fact = fact;
        this.remedy = remedy;
    }

    boolean mayBeInUse() {
        return this == IN_USE || this == IN_USE_OR_PRIVILEGED;
    }

    /** Returns the start of the error message. */
    String fact() {
        return fact;
    }

    /** Returns the end of the error message, which is empty if no remedy is known. */
    String remedy() {
        return remedy;
    }

    /**
     * Finds out why an address is refused.
     *
     * @param address port 0 for any free one
     */
    static AddressRefusal of(final InetSocketAddress address) {
        if (!isLocal(address.getAddress())) {
            return NOT_LOCAL;
        }
        if (canBind(address)) {
            return OTHER;
        }
        return address.getPort() < FIRST_UNPRIVILEGED_PORT ? IN_USE_OR_PRIVILEGED : IN_USE;
    }

    /** Returns whether a socket can be bound to any port of the address. */
    static boolean isLocal(final InetAddress host) {
        return canBind(new InetSocketAddress(host, 0));
    }

    /** Returns false only if the address itself causes the failure. */
    private static boolean canBind(final InetSocketAddress address) {
        try (DatagramSocket socket = new DatagramSocket(address)) {
            return socket.isBound();
        } catch (final BindException e) {
            return false;
        } catch (final SocketException e) {
            return true;
        }
    }
}
