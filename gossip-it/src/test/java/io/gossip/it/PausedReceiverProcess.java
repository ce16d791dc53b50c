package io.gossip.it;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.Topic;
import java.io.IOException;

/** A member that prints the one-way messages which it receives over Aeron. */
public final class PausedReceiverProcess {
    static final Topic<String> NOTE = Topic.utf8("note");

    private PausedReceiverProcess() {}

    static Gossiper node(final String id, final String driverFolder) {
        return Gossiper.node(id)
                .transport("aeron")
                .transportOption("embeddedDirectory", driverFolder)
                .toleratedPause(ofSeconds(30))
                .joinTime(ofMinutes(1))
                .build();
    }

    /** The arguments are the folder for the driver, and the seed. */
    public static void main(final String... arguments) throws IOException {
        try (Gossiper node = node("receiver", arguments[0])) {
            node.messenger()
                    .subscribe(
                            NOTE,
                            note -> System.out.println(
                                    "received " + note.value().strip() + "."));
            node.start(NodeAddress.parse(arguments[1]));
            System.out.println("joined");
            System.in.readAllBytes();
        }
    }
}
