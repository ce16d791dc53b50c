package io.gossip.core.view;

import io.gossip.Incarnation;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.core.membership.Gone;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.DeclarationMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Asks each present member whose failure domain is not declared for its domain, once per incarnation. A request is repeated with
 * exponential backoff until the member answers or fails. The last answer stays valid while the member is down. Does nothing unless the
 * quorum provider uses domains. Protocol thread only.
 */
final class DomainDiscovery implements TimedTask {
    private static final int MAX_REQUESTS_PER_RUN = 32;
    private static final int MAX_BACKOFF_INTERVALS = 8;

    /** The state of the request to one incarnation of a member. */
    private static final class Request {
        private final Incarnation incarnation;
        private final boolean isSchemaKnown;
        private long dueNs = Long.MIN_VALUE;
        private long backoffNs;

        Request(final Member member) {
            this.incarnation = member.incarnation();
            this.isSchemaKnown = member.isSchemaKnown();
        }

        boolean isFor(final Member member) {
            return incarnation.equals(member.incarnation())
                    && (dueNs == NEVER || isSchemaKnown == member.isSchemaKnown());
        }
    }

    private final MemberTable table;
    private final Snapshots snapshots;
    private final DeclarationExchange exchange;
    private final boolean isOpen;
    private final long firstBackoffNs;
    private final long maxBackoffNs;
    private final Map<NodeId, Request> requests = new HashMap<>();
    private long seenChanges = -1;
    private long lastRunNs = Long.MIN_VALUE;
    private long retryNs = NEVER;

    DomainDiscovery(
            final NodeConfig config,
            final MemberTable table,
            final Snapshots snapshots,
            final DeclarationExchange exchange) {
        this.table = table;
        this.snapshots = snapshots;
        this.exchange = exchange;
        this.isOpen = config.membershipMode() == MembershipMode.OPEN;
        this.firstBackoffNs = config.intervals().probeTimeoutFloorNs();
        this.maxBackoffNs = MAX_BACKOFF_INTERVALS * config.intervals().probeIntervalNs();
        if (isOpen) {
            // The members of an earlier run may never be met again, and so never be removed.
            snapshots.declare(last -> last.withPeerDomains(last.peerDomains().withNothingLearned()));
        }
    }

    private boolean isWanted(final Declaration declaration, final NodeId peer) {
        return declaration.quorumProvider().goesByDomains()
                && !QuorumRule.isDomainDeclared(declaration, peer)
                && (isOpen || declaration.nodes().containsKey(peer));
    }

    void onMessage(final Member sender, final DeclarationMessage message) {
        final NodeId peer = sender.id();
        if (message.incarnation().compareTo(sender.incarnation()) < 0 || !isWanted(snapshots.declaration(), peer)) {
            return;
        }
        final Request answered = new Request(sender);
        answered.dueNs = NEVER;
        requests.put(peer, answered);
        snapshots.declare(last -> isWanted(last, peer)
                ? last.withPeerDomains(last.peerDomains().withLearned(peer, message.domain()))
                : last);
    }

    /** Drops the domains of removed members, except for those that the quorum still needs. */
    void onRemoved(final NodeId peer, final Gone gone) {
        if (requests.remove(peer) != null && isOpen) {
            final Set<NodeId> needed = snapshots.rule().deductsAbsentStandby(snapshots.declaration())
                    ? Set.copyOf(gone.countedIds())
                    : Set.of();
            snapshots.declare(last -> last.withPeerDomains(
                    last.peerDomains().withoutLearned(id -> !requests.containsKey(id) && !needed.contains(id))));
        }
    }

    /** Each term only rises, so the sum changes with any of them. */
    private long changes() {
        return table.changeCount()
                + table.schemaCount()
                + snapshots.declaration().number();
    }

    @Override
    public long deadlineNs() {
        if (!snapshots.declaration().quorumProvider().goesByDomains()) {
            return NEVER;
        }
        // A run visits all members, so a burst of changes shares one. A deadline in the past would count as a stall.
        return changes() == seenChanges
                ? retryNs
                : Math.min(retryNs, Math.max(exchange.nowNs(), lastRunNs + firstBackoffNs));
    }

    @Override
    public void run(final long nowNs) {
        seenChanges = changes();
        lastRunNs = nowNs;
        retryNs = NEVER;
        final Declaration declaration = snapshots.declaration();
        int left = MAX_REQUESTS_PER_RUN;
        for (final Member member : table.peers()) {
            if (member.knowsSchema(DeclarationExchange.SCHEMA_VERSION) && isWanted(declaration, member.id())) {
                final Request request = requestFor(member, declaration);
                if (request.dueNs <= nowNs && left-- > 0) {
                    request.backoffNs = Math.min(maxBackoffNs, Math.max(firstBackoffNs, 2 * request.backoffNs));
                    request.dueNs = nowNs + request.backoffNs;
                    exchange.request(member);
                }
                retryNs = Math.min(retryNs, Math.max(request.dueNs, nowNs + firstBackoffNs));
            }
        }
    }

    private Request requestFor(final Member member, final Declaration declaration) {
        final Request last = requests.get(member.id());
        if (last != null
                && last.isFor(member)
                && (last.dueNs != NEVER || declaration.peerDomains().learned().containsKey(member.id()))) {
            return last;
        }
        final Request next = new Request(member);
        requests.put(member.id(), next);
        return next;
    }
}
