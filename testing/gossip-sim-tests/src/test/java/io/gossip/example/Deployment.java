package io.gossip.example;

import io.gossip.Answers;
import io.gossip.Messenger;
import io.gossip.NoAnswer;
import io.gossip.NodeId;
import io.gossip.Question;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Lets all members install something, each in its own time. */
final class Deployment {
    static final Question<String, String> INSTALL = Question.utf8("install");

    private Deployment() {}

    static CompletableFuture<Map<NodeId, NoAnswer>> deploy(
            final Messenger messenger, final String version, final BiConsumer<NodeId, String> progress) {
        final Answers<String> answers = messenger.askAll(INSTALL, version, Duration.ofMinutes(2));
        answers.forEach(progress);
        return answers.all().thenApply(installed -> answers.missing());
    }
}
