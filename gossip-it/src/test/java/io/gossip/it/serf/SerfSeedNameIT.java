package io.gossip.it.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import io.gossip.jqwik.FreePorts;
import io.gossip.memberlist.ClusterMember;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.SerfListener;
import io.gossip.memberlist.SerfNode;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Joins through a name with several addresses, in a process that has its own hosts file. */
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class SerfSeedNameIT {
    private static final String PEER = "127.0.0.1";
    private static final String SELF = "127.0.0.2";
    private static final String SILENT = "127.0.0.3";

    @ParameterizedTest
    @CsvSource({PEER + "," + SILENT + "," + SELF, SELF + "," + SILENT + "," + PEER, SILENT + "," + SELF + "," + PEER})
    void shouldJoinBeforeASilentAddressTimesOut(
            final String first, final String second, final String third, @TempDir final Path folder)
            throws IOException {
        final Path hosts =
                Files.write(folder.resolve("hosts"), List.of(first + " seeds", second + " seeds", third + " seeds"));
        final FinishedProcess run = FinishedProcess.run(new ProcessBuilder(
                JavaInstallation.current().launcher(),
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                UserClassPath.memberlist(),
                Joining.class.getName(),
                Integer.toString(FreePorts.next())));
        assertEquals("seeds=1 pending=true joined=true", run.output().strip(), run::errors);
    }

    static final class Joining implements SerfListener {
        private final CountDownLatch joins = new CountDownLatch(2);

        @Override
        public void onJoin(final ClusterMember member) {
            joins.countDown();
        }

        private SerfNode start(final String host, final int port) {
            return SerfNode.start(
                    MemberlistConfig.builder()
                            .name(host)
                            .bind(host + ":" + port)
                            .build(),
                    Map.of(),
                    this);
        }

        public static void main(final String[] arguments) throws IOException, InterruptedException {
            final int port = Integer.parseInt(arguments[0]);
            final Joining listener = new Joining();
            try (SerfNode peer = listener.start(PEER, port);
                    SerfNode self = listener.start(SELF, port);
                    ServerSocket silent = new ServerSocket(port, 1, InetAddress.getAllByName(SILENT)[0])) {
                final int seeds = self.join(
                        List.of(new NodeAddress("seeds", peer.address().port())));
                System.out.println("seeds=" + seeds + " pending=" + hasOpenConnection(silent) + " joined="
                        + listener.joins.await(30, TimeUnit.SECONDS));
            }
        }

        private static boolean hasOpenConnection(final ServerSocket server) throws IOException {
            server.setSoTimeout(30_000);
            final Socket connection = server.accept();
            try (connection) {
                connection.setSoTimeout(100);
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
                return false;
            } catch (final SocketTimeoutException e) {
                return true;
            }
        }
    }
}
