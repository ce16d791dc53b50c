package io.gossip.http;

import io.gossip.ClusterView;
import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.core.monitoring.export.Json;
import io.gossip.core.monitoring.export.PeerViewReport;
import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.concurrent.NanoClock;

/**
 * Renders {@code /views.json}: the status of each member according to each peer, and links to the peers' pages. For a large cluster it
 * contains only the disagreements with this node. Thread-safe.
 */
final class ViewsJson {
    private final Gossiper node;
    private final PeerViewCache peers;

    ViewsJson(final Gossiper node, final NanoClock clock) {
        this.node = node;
        peers = new PeerViewCache(node, clock);
    }

    /** @param isLocalClient whether the browser runs on this machine and can therefore reach loopback addresses */
    String text(final boolean isLocalClient) {
        final ClusterView view = node.view();
        final Map<NodeId, String> own = new TreeMap<>(PeerViewReport.of(view));
        own.keySet().removeIf(id -> !PeerViewReport.isMember(view, node.moduleSupport(), id));
        final Map<NodeId, PeerView> reported = new TreeMap<>(peers.read(own));
        final boolean isComplete = own.size() <= PeerView.MAX_MEMBERS;
        final Collection<NodeId> rows = new TreeSet<>(isComplete ? own.keySet() : List.of());
        final Collection<NodeId> columns = new TreeSet<>(rows);
        int differing = 0;
        for (final Map.Entry<NodeId, PeerView> one : reported.entrySet()) {
            final Collection<NodeId> members = one.getValue().differing(own);
            if (!members.isEmpty()) {
                differing++;
                add(List.of(one.getKey()), rows);
                add(members, columns);
            }
        }
        if (!rows.isEmpty()) {
            rows.add(view.self());
        }
        final long silent = own.entrySet().stream()
                .filter(one -> !one.getValue().equals(PeerViewReport.DOWN)
                        && !one.getKey().equals(view.self())
                        && !reported.containsKey(one.getKey()))
                .count();
        reported.put(view.self(), PeerView.own(own));
        return Json.object()
                .put("whole", isComplete)
                .put("heard", reported.size() - 1)
                .put("silent", silent)
                .put("differing", differing)
                .putTexts("columns", columns.stream().map(ViewsJson::shown).toList())
                .put(
                        "rows",
                        rows.stream()
                                .map(by -> row(by, reported.get(by), columns, own))
                                .toList())
                .put("pages", pages(view, reported, isLocalClient))
                .toString();
    }

    private static void add(final Collection<NodeId> more, final Collection<NodeId> shown) {
        more.stream().filter(id -> shown.size() < PeerView.MAX_MEMBERS).forEach(shown::add);
    }

    private static Json row(
            final NodeId by, final PeerView reported, final Collection<NodeId> columns, final Map<NodeId, String> own) {
        return Json.object()
                .put("by", shown(by))
                .putTexts(
                        "seen",
                        reported == null
                                ? List.of()
                                : columns.stream()
                                        .map(id -> reported.statusOf(id, own))
                                        .toList());
    }

    private List<Json> pages(
            final ClusterView view, final Map<NodeId, PeerView> reported, final boolean isLocalClient) {
        final List<Json> pages = new ArrayList<>();
        reported.forEach((id, other) -> other.page()
                .flatMap(page -> PageLink.of(page, view.members().get(id).address(), node.address(), isLocalClient))
                .ifPresent(link -> pages.add(Json.object().put("id", shown(id)).put("link", link))));
        return pages;
    }

    private static String shown(final NodeId id) {
        return PlainText.of(id.value());
    }
}
