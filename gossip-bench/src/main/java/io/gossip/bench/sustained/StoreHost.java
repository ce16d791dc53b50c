package io.gossip.bench.sustained;

import io.gossip.bench.peers.LoadProcess;

/** A child process with all nodes of one store. */
final class StoreHost {
    /** The writes per second of each node, and their duration. */
    record Load(int rate, long millis) {}

    private StoreHost() {}

    /** Takes the name of a {@link StoreKind}, the number of nodes, and the number of writing threads per node. */
    public static void main(final String[] arguments) {
        final int nodes = Integer.parseInt(arguments[1]);
        try (ReplicatedStore store = StoreKind.valueOf(arguments[0]).start(nodes);
                LoadGenerator load = new LoadGenerator(store, nodes, Integer.parseInt(arguments[2]))) {
            load.drain();
            LoadProcess.serve(Load.class, next -> {
                final LoadGenerator.Result result = load.run(next.rate(), next.millis());
                load.drain();
                return result;
            });
        } catch (final Exception | LinkageError e) {
            System.getLogger(StoreHost.class.getName()).log(System.Logger.Level.ERROR, "the store failed", e);
            System.exit(1);
        }
        System.exit(0);
    }
}
