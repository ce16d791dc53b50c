package factors;

import io.gossip.Gossiper;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.services.Places;
import java.io.IOException;
import java.util.concurrent.ForkJoinPool;

/** Starts one process: the gossip node, its part of the shared cache, and the web server. */
public final class Main {
    private static final Question<Long, String> FACTORS = Question.of(Topic.int64("factors"), ValueCodec.utf8());
    private static final StoreKey<String> WEB = StoreKey.utf8("web");

    private Main() {}

    /** Starts the process. The optional argument is the port of the web server, by default any free port. */
    public static void main(final String... arguments) throws IOException {
        final Gossiper node = Gossiper.builder().configured().build();
        final RecentAnswers<Long, String> own = new RecentAnswers<>(
                number -> Factors.of(number) + ", found by " + node.nodeId(), ForkJoinPool.commonPool());
        final Places places = Places.of(node, "factors", 1);
        places.join();
        final ShardedCache<Long, String> cache =
                new ShardedCache<>(node.nodeId(), places, node.messenger(), FACTORS, own);
        final WebServer web = new WebServer(arguments.length == 0 ? 0 : Integer.parseInt(arguments[0]), cache::get);

        node.updateSelf(WEB, web.address());
        node.start();
        web.start();
        // A node built with configured() leaves the cluster at shutdown by itself.
        Runtime.getRuntime().addShutdownHook(new Thread(web::stop));
        System.out.println("answers at " + web.address() + "/600851475143");
        node.httpAddress().ifPresent(page -> System.out.println("shows the cluster at http://" + page));
    }
}
