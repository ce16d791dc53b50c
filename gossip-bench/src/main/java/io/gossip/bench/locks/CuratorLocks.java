package io.gossip.bench.locks;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingCluster;

/** A ZooKeeper ensemble, and a session with an {@link InterProcessMutex} for each client. The sessions are spread evenly over the servers. */
final class CuratorLocks implements LockService {
    /** For clients, for the quorum and for elections. */
    private static final int PORTS_PER_SERVER = 3;
    /** ZooKeeper's usual value. */
    private static final int TICK_MS = 2_000;

    private static final int UNLIMITED_CONNECTIONS = 0;

    private final TestingCluster ensemble;
    private final List<CuratorFramework> sessions = new ArrayList<>();
    private final List<InterProcessMutex> mutexes = new ArrayList<>();

    private CuratorLocks(final TestingCluster ensemble) {
        this.ensemble = ensemble;
    }

    static LockService start(final Durability durability, final int clients, final Path directory) throws Exception {
        System.setProperty("zookeeper.forceSync", durability == Durability.FSYNC ? "yes" : "no");
        System.setProperty("zookeeper.admin.enableServer", "false");
        final List<InstanceSpec> servers = describeServers(directory);
        final CuratorLocks locks = new CuratorLocks(new TestingCluster(servers));
        locks.ensemble.start();
        for (int i = 0; i < clients; i++) {
            locks.connect(HOST + ":" + servers.get(i % SERVERS).getPort());
        }
        return locks;
    }

    private static List<InstanceSpec> describeServers(final Path directory) throws IOException {
        final List<Integer> ports = freePorts(SERVERS * PORTS_PER_SERVER);
        final List<InstanceSpec> servers = new ArrayList<>();
        for (int i = 0; i < SERVERS; i++) {
            final File data =
                    Files.createDirectory(directory.resolve("zookeeper" + i)).toFile();
            final int first = i * PORTS_PER_SERVER;
            servers.add(new InstanceSpec(
                    data,
                    ports.get(first),
                    ports.get(first + 1),
                    ports.get(first + 2),
                    /* deleteDataDirectoryOnClose= */ false,
                    /* serverId= */ i + 1,
                    TICK_MS,
                    UNLIMITED_CONNECTIONS,
                    Map.of("clientPortAddress", HOST),
                    HOST));
        }
        return servers;
    }

    /** Curator's own search would listen on all interfaces. */
    private static List<Integer> freePorts(final int count) throws IOException {
        final List<ServerSocket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < count) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (final ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    private void connect(final String server) throws InterruptedException {
        // Without the tracker, the session stays with this server.
        final CuratorFramework session = CuratorFrameworkFactory.builder()
                .connectString(server)
                .ensembleTracker(false)
                .retryPolicy(new RetryNTimes(5, 200))
                .build();
        sessions.add(session);
        session.start();
        if (!session.blockUntilConnected((int) TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("ZooKeeper did not start, server=" + server);
        }
        mutexes.add(new InterProcessMutex(session, "/bench"));
    }

    @Override
    public void withLock(final int client, final Runnable work) throws Exception {
        final InterProcessMutex mutex = mutexes.get(client);
        if (!mutex.acquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("the lock was not granted, client=" + client);
        }
        work.run();
        mutex.release();
    }

    @Override
    public void close() {
        sessions.forEach(CuratorFramework::close);
        try {
            ensemble.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
