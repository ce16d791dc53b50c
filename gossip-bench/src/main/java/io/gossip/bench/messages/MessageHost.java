package io.gossip.bench.messages;

import io.gossip.bench.peers.LoadProcess;

/** A child process with the nodes of one library. It reads a {@link MessageLoad} from each line, and prints its result, both as JSON. */
final class MessageHost {
    private MessageHost() {}

    /** Takes the name of a {@link MessageLibrary}. */
    public static void main(final String[] arguments) {
        try (MessageCluster cluster = MessageLibrary.valueOf(arguments[0]).start()) {
            LoadProcess.serve(MessageLoad.class, load -> load.run(cluster));
        } catch (final Exception | LinkageError e) {
            System.getLogger(MessageHost.class.getName()).log(System.Logger.Level.ERROR, "the messages failed", e);
            System.exit(1);
        }
        System.exit(0);
    }
}
