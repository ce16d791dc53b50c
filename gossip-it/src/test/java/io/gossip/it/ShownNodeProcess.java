package io.gossip.it;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A node that JMX shows. Prints its port, and all at which this process takes connections, by what Linux says. */
public final class ShownNodeProcess {
    private static final Path SELF = Path.of("/proc/self");
    private static final String LISTENING = "0A";
    /** Columns of a row: local address, state, number of the socket. */
    private static final int ADDRESS = 1;

    private static final int STATE = 3;
    private static final int SOCKET = 9;
    private static final int HEXADECIMAL = 16;

    private ShownNodeProcess() {}

    public static void main(final String... arguments) throws IOException {
        try (Gossiper node = Gossiper.builder()
                .nodeId("shown")
                .members("shown")
                .bind("127.0.0.1:0")
                .jmx(true)
                .build()) {
            node.start(GossipStartConfiguration.alone());
            System.out.println("node " + node.address().port());
            System.out.println("open " + openPorts());
        }
    }

    private static Set<Integer> openPorts() throws IOException {
        final Set<String> own = ownSockets();
        final Set<Integer> ports = new TreeSet<>();
        for (final String table : List.of("net/tcp", "net/tcp6")) {
            if (Files.notExists(SELF.resolve(table))) {
                continue; // a kernel without IPv6
            }
            for (final String line : Files.readAllLines(SELF.resolve(table))) {
                final String[] columns = line.strip().split("\\s+", SOCKET + 2);
                if (columns[STATE].equals(LISTENING) && own.contains("socket:[" + columns[SOCKET] + "]")) {
                    final String address = columns[ADDRESS];
                    ports.add(Integer.parseInt(address.substring(address.indexOf(':') + 1), HEXADECIMAL));
                }
            }
        }
        return ports;
    }

    private static Set<String> ownSockets() throws IOException {
        final Set<String> found = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(SELF.resolve("fd"))) {
            for (final Path file : files) {
                addTarget(file, found);
            }
        }
        return found;
    }

    private static void addTarget(final Path file, final Set<String> found) throws IOException {
        try {
            found.add(Files.readSymbolicLink(file).toString());
        } catch (final NoSuchFileException e) {
            // Closed meanwhile: such as the one that lists them.
        }
    }
}
