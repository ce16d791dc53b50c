package io.gossip.released;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MessageLimits;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Question;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Without arguments, a server that prints its address and runs until its input ends. Otherwise a durable client of that server. */
public final class RequestProgram {
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int BATCH = 50;

    private RequestProgram() {}

    private static GossiperBuilder node(final String id) {
        return RollbackProgram.node(id)
                .toleratedPause(TIMEOUT)
                .messageLimits(MessageLimits.defaults().withBytesPerSecond(1 << 30));
    }

    /** Sends requests, and throws unless each gets its own answer. Returns the counter of the client's generation. */
    static long ask(final Path directory, final String server, final int count) {
        try (Gossiper node = node("client").durableDirectory(directory).build()) {
            final long counter = node.metaInfo().generation().counter();
            node.start(NodeAddress.parse(server));
            node.await(store -> store.view().quorum().up() == 2, TIMEOUT);
            for (int i = 0; i < count; i += BATCH) {
                final Map<String, CompletableFuture<String>> answers = new HashMap<>();
                for (int j = i; j < i + BATCH; j++) {
                    final String text = counter + " " + j;
                    answers.put(text, node.messenger().ask(NodeId.of("server"), ECHO, text, TIMEOUT));
                }
                answers.forEach((text, answer) -> {
                    if (!answer.join().equals(text)) {
                        throw new AssertionError("request=" + text + " answer=" + answer.join());
                    }
                });
            }
            return counter;
        }
    }

    public static void main(final String[] arguments) throws IOException {
        if (arguments.length > 0) {
            System.out.println(ask(Path.of(arguments[0]), arguments[1], Integer.parseInt(arguments[2])));
            return;
        }
        try (Gossiper node = node("server").build()) {
            node.messenger().answer(ECHO, request -> request.answer(request.value()));
            node.start();
            System.out.println(node.address());
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
