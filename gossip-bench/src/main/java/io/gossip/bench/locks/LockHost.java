package io.gossip.bench.locks;

import io.gossip.bench.peers.LoadProcess;
import java.nio.file.Path;

/** A child process with the servers and clients of one library. It reads a {@link LockLoad} from each line, and prints its result, both as JSON. */
final class LockHost {
    private LockHost() {}

    /** Takes the names of a {@link LockLibrary} and a {@link Durability}, the number of clients, and an empty directory for the servers. */
    public static void main(final String[] arguments) {
        try (LockService service = LockLibrary.valueOf(arguments[0])
                .start(Durability.valueOf(arguments[1]), Integer.parseInt(arguments[2]), Path.of(arguments[3]))) {
            LoadProcess.serve(LockLoad.class, load -> load.run(service));
        } catch (final Exception | LinkageError e) {
            System.getLogger(LockHost.class.getName()).log(System.Logger.Level.ERROR, "the locks failed", e);
            System.exit(1);
        }
        System.exit(0);
    }
}
