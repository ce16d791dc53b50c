package factors;

import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.services.Places;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Computes each answer on the member that owns the key, and again if the owner changes. Other members forward to the owner. Thread-safe.
 *
 * @param <K> the keys, whose {@code toString()} must be the same in every process
 * @param <V> the answers
 */
final class ShardedCache<K, V> {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final NodeId self;
    private final Places places;
    private final Messenger messenger;
    private final Question<K, V> question;
    private final RecentAnswers<K, V> own;
    private final Map<K, CompletableFuture<V>> inFlight = new ConcurrentHashMap<>();

    ShardedCache(
            final NodeId self,
            final Places places,
            final Messenger messenger,
            final Question<K, V> question,
            final RecentAnswers<K, V> own) {
        this.self = self;
        this.places = places;
        this.messenger = messenger;
        this.question = question;
        this.own = own;
        messenger.answer(question, asked -> asked.answerWith(own.get(asked.value())));
    }

    /** Asks the owner, and computes the answer locally if the owner leaves, fails, is overloaded or times out. */
    CompletableFuture<V> get(final K key) {
        final List<NodeId> owners = places.members(key.toString());
        return owners.isEmpty() || owners.get(0).equals(self)
                ? own.get(key)
                : forward(owners.get(0), key).exceptionallyCompose(noAnswer -> own.get(key));
    }

    /** Concurrent calls for one key share a request, so that a burst does not fill the owner's queue. */
    private CompletableFuture<V> forward(final NodeId owner, final K key) {
        final CompletableFuture<V> request =
                inFlight.computeIfAbsent(key, absent -> messenger.ask(owner, question, key, TIMEOUT));
        return request.whenComplete((answer, failure) -> inFlight.remove(key, request));
    }
}
