package io.gossip.cli.query;

import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import java.util.Optional;

/**
 * One node as an agent sees it.
 *
 * @param node the node
 * @param status the agent's opinion of it; of itself, its own status
 * @param reportedStatus what the node itself last said of its own; INVALID when nothing yet
 * @param isSuspected whether a suspicion is open
 * @param address where it is reached, if known
 * @param isQuorumMember whether it counts for quorum and has not left
 * @param incarnation what it last said of itself, as {@link Incarnation} prints it
 * @param keys live keys of it that the agent holds, from 0
 * @param sinceMs when it came up or went missing as far as the agent knows, epoch milliseconds
 * @param roundTripNs smoothed round trip of the agent's probes of it, or {@link #UNKNOWN}
 * @param link how the agent reaches it, as {@link io.gossip.PeerLink.State} names it; empty when the agent is of the first release,
 *     which does not tell
 * @param wireVersion which version of the packets it speaks, 0 is that of the first release, or {@link #UNKNOWN}
 */
public record MemberRow(
        NodeId node,
        NodeStatus status,
        NodeStatus reportedStatus,
        boolean isSuspected,
        Optional<NodeAddress> address,
        boolean isQuorumMember,
        String incarnation,
        long keys,
        long sinceMs,
        long roundTripNs,
        String link,
        long wireVersion) {

    /** It was not heard of, or not in that way, or the row is the agent's own. */
    public static final long UNKNOWN = -1;

    /** @return whether the agent that says so is of the first release */
    public boolean isOfFirstRelease() {
        return link.isEmpty();
    }

    /** @return the row as fields */
    public FieldWriter toFields() {
        return new FieldWriter()
                .text(node.value())
                .int64(status.code())
                .int64(reportedStatus.code())
                .flag(isSuspected)
                .text(address.map(NodeAddress::toString).orElse(""))
                .flag(isQuorumMember)
                .text(incarnation)
                .int64(keys)
                .int64(sinceMs)
                .int64(roundTripNs)
                .text(link)
                .int64(wireVersion);
    }

    /** @return the inverse of {@link #toFields} */
    public static MemberRow fromFields(final FieldReader fields) {
        final NodeId node = NodeId.of(fields.text());
        final NodeStatus status = NodeStatus.fromCode(fields.count());
        final NodeStatus reportedStatus = NodeStatus.fromCode(fields.count());
        final boolean isSuspected = fields.flag();
        final String address = fields.text();
        return new MemberRow(
                node,
                status,
                reportedStatus,
                isSuspected,
                address.isEmpty() ? Optional.empty() : Optional.of(NodeAddress.parse(address)),
                fields.flag(),
                fields.text(),
                fields.int64(),
                fields.int64(),
                fields.int64(),
                fields.hasMore() ? fields.text() : "",
                fields.hasMore() ? fields.int64() : UNKNOWN);
    }
}
