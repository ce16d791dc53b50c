package io.gossip.bench.sustained;

import io.gossip.bench.peers.LoadProcess;
import io.gossip.bench.peers.Network;
import io.gossip.bench.peers.PeerJars;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The launcher's end of a {@link StoreHost}. Each has its own network, so that its traffic can be counted while the others are idle. */
final class StoreProcess implements AutoCloseable {
    /** Aeron needs the first package, and Hazelcast asks for the others to reach its full speed. */
    static final List<String> FLAGS = List.of(
            "-Xms1g",
            "-Xmx1g",
            "-XX:+UseG1GC",
            "-Djava.net.preferIPv4Stack=true",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    private final Network network = Network.open();
    private final LoadProcess process;

    /** Starts the process, or throws an exception that names the missing requirement. */
    StoreProcess(final StoreKind kind, final int nodes, final int threads, final Path jars, final Path logFile)
            throws IOException {
        final boolean isPeer = kind == StoreKind.HAZELCAST;
        try {
            final List<String> command = PeerJars.javaCommand(FLAGS, isPeer ? Optional.of(jars) : Optional.empty());
            if (isPeer && !network.isIsolated()) {
                throw new IOException(Network.NO_NAMESPACE);
            }
            command.addAll(List.of(
                    StoreHost.class.getName(), kind.name(), Integer.toString(nodes), Integer.toString(threads)));
            process = new LoadProcess(kind.title(), network.enter(command), logFile);
        } catch (final IOException e) {
            network.close();
            throw e;
        }
    }

    /** Runs a load and adds its outcome to the totals. */
    void run(final int rate, final long millis, final Totals totals) {
        try {
            final long bytesBefore = bytesSent();
            final LoadGenerator.Result result =
                    process.run(new StoreHost.Load(rate, millis), millis, LoadGenerator.Result.class);
            totals.add(result, bytesSent() - bytesBefore);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot count the sent bytes, cause='" + e.getMessage() + "'", e);
        }
    }

    /** Returns the time of the JIT compiler during all runs so far. */
    long compilationMs() {
        return process.compilationMs();
    }

    private long bytesSent() throws IOException {
        return network.isIsolated() ? network.bytesSent() : 0;
    }

    /** Ends the input, so that the process closes its nodes and removes their files. */
    @Override
    public void close() {
        process.close();
        network.close();
    }
}
