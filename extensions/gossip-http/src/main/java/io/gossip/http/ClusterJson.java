package io.gossip.http;

import io.gossip.ClusterView;
import io.gossip.Gossiper;
import io.gossip.NodeHealth;
import io.gossip.QuorumStatus;
import io.gossip.core.monitoring.export.Json;
import io.gossip.core.monitoring.export.PeerViewReport;
import io.gossip.core.monitoring.export.ReadableValue;
import io.gossip.spi.PlainText;
import java.util.Map;
import org.agrona.concurrent.EpochClock;

/** Renders {@code /cluster.json}, this node's view of the cluster. All text in it is safe to display. Thread-safe. */
final class ClusterJson {
    private final Gossiper node;
    private final RecentEvents events;
    private final EpochClock clock;

    ClusterJson(final Gossiper node, final RecentEvents events, final EpochClock clock) {
        this.node = node;
        this.events = events;
        this.clock = clock;
    }

    /**
     * @param hasValues whether to include the members' values, which may be confidential
     * @param isForPage whether to format binary values for people and to mark the members that have left. Programs that read the plain
     *     path get the format of earlier releases
     */
    String text(final boolean hasValues, final boolean isForPage) {
        final ClusterView view = node.view();
        final NodeHealth health = node.health();
        final Json json = Json.object()
                .put("time", clock.time())
                .put("node", shown(view.self().value()))
                .put("cluster", shown(node.configuration().node().clusterId()))
                .put("address", shown(node.address().toString()))
                .put("status", view.selfStatus().name())
                .put("onlooker", node.moduleSupport().isOnlooker())
                .put("live", health.live())
                .put("ready", health.ready())
                .put("summary", shown(health.summary()))
                .put(
                        "problems",
                        health.problems().stream().map(ClusterJson::problem).toList())
                .put("quorum", quorum(view.quorum()));
        final ValuePreview preview =
                hasValues ? ValuePreview.read(node, isForPage ? ReadableValue::of : PlainText::of) : new ValuePreview();
        final ModuleTables tables = hasValues ? ModuleTables.read(node) : new ModuleTables();
        json.put("hasValues", hasValues).put("keysLeftOut", preview.keysLeftOut());
        json.put(
                "members",
                view.members().values().stream()
                        .filter(member -> PeerViewReport.isMember(view, node.moduleSupport(), member.id()))
                        .map(member -> member(member, preview.of(member.id()), isForPage)
                                .put("services", tables.rows("services", member.id())))
                        .toList());
        json.put("duties", tables.rows("duties")).put("places", tables.rows("places"));
        return json.put(
                        "events",
                        events.latest().stream().map(ClusterJson::event).toList())
                .toString();
    }

    private static Json problem(final NodeHealth.Problem problem) {
        return Json.object()
                .put("code", problem.code())
                .put("fact", shown(problem.fact()))
                .put("remedy", shown(problem.remedy()));
    }

    private static Json quorum(final QuorumStatus quorum) {
        return Json.object()
                .put("held", quorum.inQuorum())
                .put("members", quorum.members())
                .put("needed", quorum.needed())
                .put("up", quorum.up());
    }

    private Json member(final ClusterView.Member member, final Map<String, String> values, final boolean isForPage) {
        final Json preview = Json.object();
        values.forEach(preview::put);
        final Json json = Json.object()
                .put("id", shown(member.id().value()))
                .put("status", member.status().name())
                .put("suspected", member.suspected())
                .put("reports", member.reportedStatus().name())
                .put("counts", member.quorumMember())
                .put("domain", shown(member.clusterDomain()))
                .put("address", shown(member.address().map(Object::toString).orElse("")))
                .put("since", member.since().toEpochMilli())
                .put("link", member.link().state().name())
                .put("values", preview);
        if (isForPage) {
            json.put(
                    "left",
                    !member.status().countsAsUp() && node.moduleSupport().hasLeft(member.id()));
        }
        // The last round-trip time of a member that is down would look current.
        return member.status().countsAsUp() && member.link().roundTrip().isPresent()
                ? json.put("roundTripNs", member.link().roundTrip().get().toNanos())
                : json.putNull("roundTripNs");
    }

    private static Json event(final RecentEvents.Entry event) {
        return Json.object()
                .put("time", event.atMs())
                .put("node", shown(event.node()))
                .put("what", event.what())
                .put("detail", shown(event.detail()));
    }

    /** Escapes invisible and bidirectional control characters. Markup needs no escaping, because the page inserts only text nodes. */
    private static String shown(final String text) {
        return PlainText.of(text);
    }
}
