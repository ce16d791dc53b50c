package factors;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** A thread-safe LRU cache of local results. Concurrent requests for one key share a single computation. */
final class RecentAnswers<K, V> {
    private static final int MAX_COUNT = 100_000;

    private final Function<K, V> source;
    private final Executor threads;
    /** Ordered from least to most recently used. */
    private final Map<K, CompletableFuture<V>> answers = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(final Map.Entry<K, CompletableFuture<V>> eldest) {
            return size() > MAX_COUNT;
        }
    };

    /** Creates a cache that computes missing values with {@code source} on the given executor. */
    RecentAnswers(final Function<K, V> source, final Executor threads) {
        this.source = source;
        this.threads = threads;
    }

    synchronized CompletableFuture<V> get(final K key) {
        final CompletableFuture<V> known = answers.get(key);
        if (known != null && !known.isCompletedExceptionally()) {
            return known;
        }
        final CompletableFuture<V> answer = CompletableFuture.supplyAsync(() -> source.apply(key), threads);
        answers.put(key, answer);
        return answer;
    }
}
