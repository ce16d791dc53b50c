package io.gossip.core.view;

import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.core.finding.Findings;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.probe.CheckPinger;
import io.gossip.core.probe.ProbeParts;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.DeclarationMessage;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.store.KeyedHash;

/**
 * Sends and answers Declaration messages, from which {@link DomainDiscovery} learns the failure domains of peers and {@link
 * DeclarationComparison} finds conflicting member lists. Protocol thread only.
 */
public final class DeclarationExchange implements TimedTask {
    /** The first wire schema version with the message. */
    static final int SCHEMA_VERSION = 3;

    private final ProbeParts parts;
    private final CheckPinger pinger;
    private final KeyedHash hash;
    private final boolean isManaged;
    private final QuorumRule rule;
    private final DomainDiscovery domains;
    private final DeclarationComparison comparison;
    private Declaration declaration;
    private ComparedMembers members;
    private boolean hasSent;

    /** Creates the exchange for one run of a node. */
    public DeclarationExchange(
            final NodeConfig config,
            final ProbeParts parts,
            final CheckPinger pinger,
            final Snapshots snapshots,
            final KeyedHash hash,
            final Findings findings) {
        this.parts = parts;
        this.pinger = pinger;
        this.hash = hash;
        this.isManaged = config.membershipMode() == MembershipMode.MANAGED;
        this.rule = snapshots.rule();
        this.declaration = snapshots.declaration();
        this.members = summarize();
        this.domains = new DomainDiscovery(config, parts.table(), snapshots, this);
        this.comparison = new DeclarationComparison(parts.table(), findings, this);
    }

    /** Adopts a new declaration. A new failure domain raises this node's incarnation, which makes the peers ask for it again. */
    @SuppressWarnings("ReferenceEquality") // a declaration shares its unchanged parts with the previous one
    public void onDeclared(final Declaration next, final long nowNs) {
        final Declaration last = declaration;
        declaration = next;
        if (hasSent
                && next.quorumProvider().goesByDomains()
                && !next.domains().own().equals(last.domains().own())) {
            parts.self().raiseIncarnation();
            parts.news().enqueue(parts.self().toClaim());
        }
        if (next.nodes() != last.nodes()
                || next.domains() != last.domains()
                || next.peerDomains() != last.peerDomains()
                || next.quorumProvider() != last.quorumProvider()) {
            final ComparedMembers before = members;
            members = summarize();
            if (!members.isEquivalentTo(before)) {
                comparison.onOwnChange(nowNs);
            }
        }
    }

    private ComparedMembers summarize() {
        return isManaged && declaration.needsMajority() && !parts.self().isOnlooker()
                ? ComparedMembers.of(rule, declaration, hash)
                : ComparedMembers.NONE;
    }

    ComparedMembers members() {
        return members;
    }

    long nowNs() {
        return parts.outbox().nowNs();
    }

    /** Handles a member that has become present or has restarted. */
    public void onArrived(final long nowNs) {
        comparison.onArrived(nowNs);
    }

    /** Handles a member that is no longer in the table. */
    public void onRemoved(final Member member) {
        domains.onRemoved(member.id(), parts.membership().gone());
    }

    /** Handles the message of a present member. */
    public void onMessage(final Member sender, final DeclarationMessage message, final long nowNs) {
        if (message.incarnation().generation().equals(sender.incarnation().generation())) {
            domains.onMessage(sender, message);
            comparison.onMessage(sender, message.members(), nowNs);
            if (message.requestsReply() && parts.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
                send(sender, false);
            }
        }
    }

    /** Asks a member for its declaration. If its schema version is unknown, this only pings it to find that out. */
    void request(final Member member) {
        if (!parts.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
            return;
        }
        if (!member.isSchemaKnown()) {
            pinger.ping(member);
        } else if (member.knowsSchema(SCHEMA_VERSION)) {
            send(member, true);
        }
    }

    /** Appends this node's domain to the packet on which a peer admits it, if that raises the size of the peer's quorum. */
    void appendDomain(final PacketEncoder packet) {
        if (!isManaged && declaration.quorumProvider().goesByDomains()) {
            append(packet, false);
        }
    }

    private void send(final Member member, final boolean requestsReply) {
        append(parts.outbox().packet(), requestsReply);
        parts.outbox().sendCheck(member);
    }

    private void append(final PacketEncoder packet, final boolean requestsReply) {
        hasSent = true;
        packet.tryDeclaration(new DeclarationMessage(
                requestsReply, parts.self().incarnation(), declaration.domains().own(), members.announced()));
    }

    @Override
    public long deadlineNs() {
        return Math.min(domains.deadlineNs(), comparison.deadlineNs());
    }

    @Override
    public void run(final long nowNs) {
        if (domains.deadlineNs() <= nowNs) {
            domains.run(nowNs);
        }
        if (comparison.deadlineNs() <= nowNs) {
            comparison.run(nowNs);
        }
    }
}
