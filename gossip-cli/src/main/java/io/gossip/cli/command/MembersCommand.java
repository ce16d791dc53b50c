package io.gossip.cli.command;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.PeerLink;
import io.gossip.cli.query.AgentProxy;
import io.gossip.cli.query.EntryRow;
import io.gossip.cli.query.MemberRow;
import io.gossip.cli.report.DurationText;
import io.gossip.cli.report.Table;
import io.gossip.core.monitoring.export.Json;
import io.gossip.core.monitoring.export.ReadableValue;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the nodes that an agent shows. */
@Command(
        name = "members",
        description = {
            "List the members that an agent sees. In a terminal, show their values too.",
            "STATUS is the agent's view of the member, and SINCE is how long it has been up or missing. REPORTS "
                    + "is the status that the member last reported itself. LINK is RELIABLE_ONLY if datagrams to it are "
                    + "lost. WIRE is its wire format version."
        })
final class MembersCommand implements Callable<Integer> {
    /** Of what a member says; the rest is told by {@code get}. */
    private static final int MOST_OF_VALUES = 50;

    @Mixin
    private AgentChoice choice;

    @Override
    public Integer call() {
        final AgentProxy agent = choice.agent();
        final List<MemberRow> members = agent.members();
        choice.printTable(
                () -> Json.object()
                        .put(
                                "members",
                                members.stream().map(MembersCommand::json).toList()),
                columns -> columns == Integer.MAX_VALUE
                        ? table(members).toString()
                        : overview(members, agent.beginnings(columns), Instant.now())
                                .fitting(columns));
        return 0;
    }

    /** {@return what people look for first: who is there, and what each says} */
    static Table overview(final List<MemberRow> members, final List<EntryRow> entries, final Instant now) {
        final Map<NodeId, String> values = new HashMap<>();
        for (final EntryRow entry : entries) {
            // That has a command of its own.
            if (!entry.key().equals(DutyRecord.KEY.name())) {
                values.merge(
                        entry.value().node(),
                        entry.key() + "="
                                + ReadableValue.numberFirst(entry.value().value()),
                        (a, b) -> a + " " + b);
            }
        }
        final Table table = new Table("NODE", "STATUS", "FOR", "ADDRESS", "VALUES");
        for (final MemberRow member : members) {
            table.row(
                    member.node(),
                    status(member)
                            + (member.link().equals(PeerLink.State.RELIABLE_ONLY.name()) ? " (reliable only)" : ""),
                    DurationText.roughly(Duration.between(Instant.ofEpochMilli(member.sinceMs()), now)),
                    member.address().map(NodeAddress::toString).orElse("-"),
                    Table.cut(values.getOrDefault(member.node(), "-"), MOST_OF_VALUES));
        }
        return table;
    }

    private static Json json(final MemberRow member) {
        final Json json = Json.object()
                .put("node", member.node().value())
                .put("status", member.status().name())
                .put("reportedStatus", member.reportedStatus().name())
                .put("suspected", member.isSuspected())
                .put("left", hasLeft(member));
        member.address()
                .ifPresentOrElse(address -> json.put("address", address.toString()), () -> json.putNull("address"));
        if (member.roundTripNs() == MemberRow.UNKNOWN) {
            json.putNull("roundTripNs");
        } else {
            json.put("roundTripNs", member.roundTripNs());
        }
        json.put("since", Instant.ofEpochMilli(member.sinceMs()).toString())
                .put("incarnation", member.incarnation())
                .put("keys", member.keys());
        return withWay(json, member);
    }

    /** Not there when the agent does not tell. */
    private static Json withWay(final Json json, final MemberRow member) {
        if (member.isOfFirstRelease()) {
            return json;
        }
        json.put("link", member.link());
        return member.wireVersion() == MemberRow.UNKNOWN
                ? json.putNull("wireVersion")
                : json.put("wireVersion", member.wireVersion());
    }

    private static Table table(final List<MemberRow> members) {
        final Table table = new Table(
                "NODE", "STATUS", "REPORTS", "SINCE", "ROUND TRIP", "ADDRESS", "KEYS", "INCARNATION", "LINK", "WIRE");
        members.forEach(member -> table.row(
                member.node(),
                status(member),
                reports(member),
                Instant.ofEpochMilli(member.sinceMs()).truncatedTo(ChronoUnit.SECONDS),
                member.roundTripNs() == MemberRow.UNKNOWN ? "-" : DurationText.of(member.roundTripNs()),
                member.address().map(NodeAddress::toString).orElse("-"),
                member.keys(),
                member.incarnation(),
                link(member),
                member.wireVersion() == MemberRow.UNKNOWN ? "-" : member.wireVersion()));
        return table;
    }

    private static String link(final MemberRow member) {
        return member.isOfFirstRelease() || member.link().equals(PeerLink.State.UNKNOWN.name()) ? "-" : member.link();
    }

    private static String reports(final MemberRow member) {
        return member.reportedStatus() == NodeStatus.INVALID
                ? "-"
                : member.reportedStatus().name();
    }

    private static String status(final MemberRow member) {
        return member.status() + (member.isSuspected() ? " (suspected)" : "") + (hasLeft(member) ? " (left)" : "");
    }

    /** An agent that is an onlooker does not count for the quorum either. */
    private static boolean hasLeft(final MemberRow member) {
        return !member.isQuorumMember() && member.status() == NodeStatus.DOWN;
    }
}
