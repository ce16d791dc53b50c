package io.gossip.http;

import io.gossip.Gossiper;
import io.gossip.NodeHealth;
import io.gossip.spi.PlainText;
import java.util.Set;
import java.util.function.Predicate;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/** Routes each request to the endpoint for its path. Thread-safe. */
final class Router {
    private static final Set<String> METHODS = Set.of("GET", "HEAD");
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int WRONG_METHOD = 405;
    private static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;

    private final Gossiper node;
    private final MetricsText metrics;
    private final ClusterJson cluster;
    private final ViewsJson views;

    Router(final Gossiper node, final RecentEvents events) {
        this.node = node;
        metrics = new MetricsText(node, SystemNanoClock.INSTANCE);
        cluster = new ClusterJson(node, events, SystemEpochClock.INSTANCE);
        views = new ViewsJson(node, SystemNanoClock.INSTANCE);
    }

    Response to(final Request request) {
        if (!request.isAllowed()) {
            return Response.plain(FORBIDDEN, "this server accepts only local requests: use localhost as the host name");
        }
        if (!METHODS.contains(request.method())) {
            return Response.plain(WRONG_METHOD, "method not allowed: use GET").with("Allow", "GET, HEAD");
        }
        try {
            return read(request);
        } catch (final RuntimeException e) {
            // A custom quorum provider may throw, for example. The server would otherwise send no response.
            return Response.plain(FAILED, PlainText.of("failed, cause=" + e));
        }
    }

    private Response read(final Request request) {
        return switch (request.path()) {
            case "/" -> Page.RESPONSE;
            case "/cluster.json" ->
                Response.of(
                        Response.OK,
                        "application/json",
                        cluster.text(request.isLocalClient(), request.query().equals("page")));
            case "/views.json" -> Response.of(Response.OK, "application/json", views.text(request.isLocalClient()));
            case "/live" -> probe(NodeHealth::live);
            case "/ready" -> probe(NodeHealth::ready);
            case "/metrics" -> Response.of(Response.OK, MetricsText.TYPE, metrics.text());
            default ->
                Response.plain(
                        NOT_FOUND,
                        "not found: the paths are /, /cluster.json, /live, /metrics, /ready and /views.json");
        };
    }

    private Response probe(final Predicate<NodeHealth> isWell) {
        final NodeHealth health = node.health();
        return Response.plain(isWell.test(health) ? Response.OK : UNAVAILABLE, PlainText.of(health.summary()));
    }
}
