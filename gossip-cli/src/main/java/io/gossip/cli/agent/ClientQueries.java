package io.gossip.cli.agent;

import io.gossip.ClusterView;
import io.gossip.Gossiper;
import io.gossip.NoAnswerException;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.Reply;
import io.gossip.cli.control.RowFeed;
import io.gossip.cli.query.AnswerRow;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Sends the query of a {@code gossip ask} client to members, and streams their responses back. Thread-safe. */
final class ClientQueries {
    private final Gossiper gossiper;

    ClientQueries(final Gossiper gossiper) {
        this.gossiper = gossiper;
    }

    /**
     * Serves one client.
     *
     * @param request the topic, the value, the timeout in milliseconds, and the members; without members, all that are up are
     *     queried
     * @throws IOException if the client disconnects, which cancels the queries
     */
    void serve(final FieldReader request, final Reply reply) throws IOException {
        final Topic<byte[]> topic = Topic.bytes(request.text());
        final byte[] value = request.bytes();
        final Duration limit = Duration.ofMillis(request.int64());
        final Set<NodeId> nodes = new TreeSet<>();
        while (request.hasMore()) {
            nodes.add(NodeId.of(request.text()));
        }
        if (nodes.isEmpty() && !nodes.addAll(allUp())) {
            throw new ControlException("no member is up, including this agent, nodeId=" + gossiper.nodeId());
        }
        final List<CompletableFuture<byte[]>> answers = new ArrayList<>();
        // The queue must hold all rows, because this thread adds those of queries that fail immediately.
        try (RowFeed rows = new RowFeed(reply, nodes.size())) {
            for (final NodeId node : nodes) {
                final CompletableFuture<byte[]> answer =
                        gossiper.messenger().ask(node, Question.of(topic, topic.codec()), value, limit);
                answers.add(answer);
                answers.add(answer.whenComplete((response, failure) ->
                        rows.put(row(node, response, failure).toFields())));
            }
            rows.send(nodes.size());
        } finally {
            answers.forEach(answer -> answer.cancel(false));
        }
    }

    private List<NodeId> allUp() {
        return gossiper.view().members().values().stream()
                .filter(member -> member.status().countsAsUp())
                .map(ClusterView.Member::id)
                .toList();
    }

    private static AnswerRow row(final NodeId node, final byte[] response, final Throwable failure) {
        if (failure == null) {
            return AnswerRow.answer(node, response);
        }
        final String fact = String.valueOf(failure.getMessage());
        return failure instanceof NoAnswerException none
                ? new AnswerRow(
                        node,
                        Optional.empty(),
                        none.reason().name(),
                        none.reason().mayHaveRun(),
                        fact)
                : new AnswerRow(node, Optional.empty(), "", false, fact);
    }
}
