package io.gossip.core.view;

import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StateEvent;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberList;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.membership.SuspicionTimeouts;
import io.gossip.core.probe.CheckPinger;
import io.gossip.core.probe.DownReportTracker;
import io.gossip.core.probe.Pinger;
import io.gossip.core.probe.ProbeParts;
import io.gossip.core.probe.RefutationTracker;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.DeclarationMessage;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.spi.Lane;
import io.gossip.store.OwnerStore;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Owns the quorum and this node's status for one run. In each duty cycle, {@link #update} publishes the member table to {@link Snapshots},
 * evaluates the quorum on what it has published, and moves the status through the {@link SelfStateMachine}. As a timed task, it is the
 * quorum timeout, which restarts each time the quorum is lost.
 *
 * <p>A node that is offline publishes no members, and never has a quorum. The methods that handle members and packets may be called only
 * while it is online. Protocol thread only.
 */
public final class QuorumTracker implements TimedTask, Supplier<NodeStatus> {
    /** Receives the changes of this node's status. */
    @FunctionalInterface
    public interface Listener {
        /** Called before the new status is published. */
        void onSelfStatus(NodeStatus before, NodeStatus after);
    }

    /** Receives the result of each evaluation while the node is online. */
    @FunctionalInterface
    public interface VerdictListener {
        /** Called before this node's status follows the verdict. */
        void onVerdict(boolean holds);
    }

    /** The components that exist only while the node is online. */
    private record Online(
            ProbeParts parts,
            DomainWatch domains,
            Silence silence,
            DownReportTracker downReports,
            RefutationTracker refutations,
            DeclarationExchange declarations,
            VerdictListener verdicts) {}

    private final NodeConfig config;
    private final Snapshots snapshots;
    private final OwnerStore store;
    private final Findings findings;
    private final RandomGenerator random;
    private final Listener listener;

    /** Null while the node is offline. */
    private Online online;

    private final Set<StateEvent> pendingEvents = EnumSet.noneOf(StateEvent.class);
    private NodeStatus status = NodeStatus.NOT_IN_QUORUM;
    private long timeoutNs = NEVER;
    private long reviewNs = NEVER;
    private Declaration seenDeclaration;
    private long evaluatedNumber = -1;

    // The table's counts at the last publication.
    private long publishedChanges = -1;
    private long publishedReports = -1;

    // The dates for the next publication. See TableSnapshot.Dates.
    private Instant begin;
    private final Map<NodeId, Instant> removed = new HashMap<>();
    private boolean isRemovedChanged = true;

    /** Creates the tracker of a node that is offline. */
    public QuorumTracker(
            final NodeConfig config,
            final Snapshots snapshots,
            final OwnerStore store,
            final Findings findings,
            final RandomGenerator random,
            final Listener listener) {
        this.config = config;
        this.snapshots = snapshots;
        this.store = store;
        this.findings = findings;
        this.random = random;
        this.listener = listener;
        this.seenDeclaration = snapshots.firstDeclaration();
        this.begin = snapshots.now();
    }

    /**
     * Starts to track the members of a new table.
     *
     * @param introduction adds this node's join request to a packet
     */
    public void goOnline(
            final ProbeParts parts,
            final CheckPinger checkPinger,
            final Pinger pinger,
            final RefutationTracker refutations,
            final BiConsumer<PacketEncoder, Member> introduction,
            final VerdictListener verdicts,
            final long nowNs) {
        final SuspicionTimeouts timeouts = parts.membership().timeouts();
        online = new Online(
                parts,
                new DomainWatch(config.probation(), snapshots, this, parts.table(), pinger, random),
                new Silence(config, parts.table(), snapshots, timeouts, checkPinger, nowNs),
                new DownReportTracker(parts, timeouts, config.intervals().probeTimeoutNs(), random, introduction),
                refutations,
                new DeclarationExchange(config, parts, checkPinger, snapshots, store.hash(), findings),
                verdicts);
        snapshots.declare(last -> last.withPeerDomains(last.peerDomains().withMetHalf(false)));
        publishedChanges = -1;
        begin = snapshots.now();
        removed.clear();
        isRemovedChanged = true;
        pendingEvents.add(StateEvent.SELF_ALIVE);
    }

    /** Stops tracking members. */
    public void goOffline() {
        online = null;
    }

    /** Returns the timed tasks of a node that is online, except this one. */
    public List<TimedTask> tasks() {
        return List.of(online.domains, online.silence, online.downReports, online.declarations);
    }

    /** Returns this node's status, regardless of any that the application has set. */
    @Override
    public NodeStatus get() {
        return status;
    }

    /** Makes this node DOWN at the next update, for the rest of the run. */
    public void onSelfLeave() {
        pendingEvents.add(StateEvent.SELF_LEAVE);
    }

    /** Returns whether the application has changed the declaration since it was last taken. */
    @SuppressWarnings("ReferenceEquality") // each change creates a new declaration
    public boolean hasNewDeclaration() {
        return snapshots.declaration() != seenDeclaration;
    }

    /** Adopts the current declaration and returns it. */
    public Declaration takeDeclaration(final long nowNs) {
        final Declaration last = seenDeclaration;
        final Declaration next = snapshots.declaration();
        seenDeclaration = next;
        if (online != null) {
            online.domains.onDeclared();
            online.declarations.onDeclared(next, nowNs);
        }
        if (next.isEventAfter(last)) {
            pendingEvents.add(StateEvent.UPDATE_CLUSTER_SIZE);
        }
        if (!last.domains().equals(next.domains())) {
            pendingEvents.add(StateEvent.UPDATE_CLUSTER_DOMAINS_ACTIVE_MAP);
        }
        return next;
    }

    /** Handles a member that is new in the table. It may have failed before this node started. */
    public void onKnown(final Member member) {
        if (member.state() == MemberState.DEAD) {
            snapshots.declare(last -> snapshots.rule().afterFailure(last, member.id()));
        }
    }

    /** Handles a member that has become present. */
    public void onJoined(final Member member, final long nowNs) {
        pendingEvents.add(StateEvent.NODE_ALIVE);
        online.domains.onJoined(member);
        final int present = online.parts.table().presentCount();
        snapshots.declare(last -> snapshots.rule().afterJoin(last, member.id(), present));
        online.declarations.onArrived(nowNs);
    }

    /** Handles a present member that has a new generation or address. */
    public void onUpdated(final long nowNs) {
        online.declarations.onArrived(nowNs);
    }

    /** Handles a member that has left gracefully. */
    public void onLeft(final Member member) {
        pendingEvents.add(StateEvent.NODE_LEAVE);
        online.domains.onLeft(member);
    }

    /** Handles a member that has failed. */
    public void onFailed(final Member member, final long nowNs) {
        pendingEvents.add(StateEvent.NODE_LEAVE);
        online.domains.onFailed(member, nowNs);
        snapshots.declare(last -> snapshots.rule().afterFailure(last, member.id()));
    }

    /** Handles a member that is no longer in the table. */
    public void onRemoved(final Member member) {
        online.declarations.onRemoved(member);
        snapshots.onRemoved(member.id());
        final Set<NodeId> declared = snapshots.declaration().nodes().keySet();
        removed.keySet().retainAll(declared);
        if (declared.contains(member.id())) {
            removed.put(
                    member.id(),
                    member.isPresent()
                            ? snapshots.now()
                            : Instant.ofEpochMilli(member.snapshot().sinceMs()));
        }
        isRemovedChanged = true;
        if (member.isPresent()) {
            // A present member is removed only when this node discards its table, and then counts as failed.
            pendingEvents.add(StateEvent.NODE_LEAVE);
        }
    }

    /** See {@link Silence#onPacket}. */
    public void onPacket(final Member sender, final Lane lane, final boolean isAnswer, final long nowNs) {
        online.silence.onPacket(sender, lane, isAnswer, nowNs);
    }

    /** See {@link DownReportTracker#onPing}. */
    public void onPing(final long senderHash) {
        online.downReports.onPing(senderHash);
    }

    /** See {@link DownReportTracker#onAck}. */
    public void onAck(final long senderHash, final int sequence, final boolean isReportedDown, final long nowNs) {
        online.downReports.onAck(senderHash, sequence, isReportedDown, nowNs);
    }

    /** See {@link DeclarationExchange#appendDomain}. */
    public void appendDomain(final PacketEncoder packet) {
        online.declarations.appendDomain(packet);
    }

    /** Handles the Declaration message of a present member. */
    public void onDeclaration(final Member sender, final DeclarationMessage message, final long nowNs) {
        online.declarations.onMessage(sender, message, nowNs);
    }

    /** Handles a pause of this node, during which it could not hear its peers. */
    public void onStalled(final long stallNs) {
        online.silence.onStalled(stallNs);
        online.downReports.onStalled();
    }

    /** Publishes the table, applies the events since the last call in the order of their enum, and publishes the resulting status. */
    public void update(final long nowNs) {
        publish();
        // A provider may depend on changes that have no event of their own, such as a suspicion or a new generation.
        if (snapshots.table().decisiveNumber() != evaluatedNumber) {
            pendingEvents.add(StateEvent.UPDATE_CLUSTER_SIZE);
        }
        if (!pendingEvents.isEmpty()) {
            final Set<StateEvent> events = EnumSet.copyOf(pendingEvents);
            pendingEvents.clear();
            for (final StateEvent event : events) {
                apply(event, nowNs);
            }
        }
        evaluatedNumber = snapshots.table().decisiveNumber();
        publish();
        seenDeclaration = snapshots.dropPastOpinions(seenDeclaration);
        // The new status can change the verdict again. The delay keeps an unstable provider from spinning.
        reviewNs = snapshots.table().decisiveNumber() == evaluatedNumber
                ? NEVER
                : nowNs + config.intervals().tickNs();
    }

    /** Returns the time at which {@link #update} must be called even if nothing else happens. */
    public long reviewNs() {
        return reviewNs;
    }

    void apply(final StateEvent event, final long nowNs) {
        snapshots.dropOpinionOfSelf();
        final boolean holds = online != null && snapshots.inQuorum();
        if (online != null) {
            online.verdicts.onVerdict(holds);
        }
        final NodeStatus before = status;
        final NodeStatus after = SelfStateMachine.next(before, event, holds);
        if (before == NodeStatus.UP && after == NodeStatus.SUSPECT_NOT_IN_QUORUM) {
            timeoutNs = nowNs + config.intervals().quorumTimeout().toNanos();
        }
        if (before != after) {
            status = after;
            listener.onSelfStatus(before, after);
        }
    }

    @Override
    public long deadlineNs() {
        return timeoutNs;
    }

    @Override
    public void run(final long nowNs) {
        timeoutNs = NEVER;
        apply(StateEvent.TIMEOUT, nowNs);
    }

    /** Publishes a new snapshot if the last one is out of date. Does not allocate otherwise, while all present members count. */
    public void publish() {
        final TableSnapshot last = snapshots.table();
        if (online == null) {
            publishAlone(last);
            return;
        }
        final MemberTable table = online.parts.table();
        final boolean isTableSame = publishedChanges == table.changeCount();
        final boolean areReportsSame = publishedReports == table.reportCount();
        final boolean isDecisiveSame = isTableSame && isSameApartFromTable(last);
        if (isDecisiveSame && areReportsSame) {
            return;
        }
        publishedChanges = table.changeCount();
        publishedReports = table.reportCount();
        final long number = last.changeNumber() + 1;
        snapshots.publish(new TableSnapshot(
                number,
                isDecisiveSame ? last.decisiveNumber() : number,
                status,
                online.parts.self().incarnation(),
                isTableSame && areReportsSame ? last.members() : table.snapshot(),
                online.parts.membership().gone().countedIds(),
                online.domains.suspected(),
                online.silence.isOn() ? Optional.of(last.silentSince().orElse(snapshots.now())) : Optional.empty(),
                denyingSince(last),
                dates(last)));
    }

    @SuppressWarnings("ReferenceEquality") // NONE differs from the list of an empty table
    private void publishAlone(final TableSnapshot last) {
        if (last.members() != MemberList.NONE) {
            begin = snapshots.now();
        } else if (last.selfStatus() == status) {
            return;
        }
        final Generation generation = store.self().generation();
        snapshots.publish(
                TableSnapshot.alone(last.changeNumber() + 1, status, new Incarnation(generation, 0), dates(last)));
    }

    @SuppressWarnings("ReferenceEquality") // the collections are replaced only when they change
    private boolean isSameApartFromTable(final TableSnapshot last) {
        return last.buriedFailures() == online.parts.membership().gone().countedIds()
                && last.selfStatus() == status
                && last.suspected() == online.domains.suspected()
                && last.silentSince().isPresent() == online.silence.isOn()
                && areSameDenying(last)
                && last.selfIncarnation().equals(online.parts.self().incarnation());
    }

    /** Returns the present members that do not receive this node's packets. */
    private Set<NodeId> denying() {
        final Set<NodeId> refuting = online.refutations.excluded();
        final Set<NodeId> reporting = online.downReports.denying();
        if (refuting.isEmpty() || reporting.isEmpty()) {
            return refuting.isEmpty() ? reporting : refuting;
        }
        final Set<NodeId> all = new HashSet<>(refuting);
        all.addAll(reporting);
        return all;
    }

    /** Creates no iterator in the common case that no member is denying. */
    private boolean areSameDenying(final TableSnapshot last) {
        final Set<NodeId> denying = denying();
        return denying.isEmpty()
                ? last.denying().isEmpty()
                : last.denying().keySet().equals(denying);
    }

    private Map<NodeId, Instant> denyingSince(final TableSnapshot last) {
        if (areSameDenying(last)) {
            return last.denying();
        }
        final Map<NodeId, Instant> since = new HashMap<>();
        for (final NodeId id : denying()) {
            since.put(id, last.denying().getOrDefault(id, snapshots.now()));
        }
        return Map.copyOf(since);
    }

    private TableSnapshot.Dates dates(final TableSnapshot last) {
        final TableSnapshot.Dates dates = last.dates();
        final boolean hasSelfChanged = last.selfStatus().countsAsUp() != status.countsAsUp();
        if (!hasSelfChanged && !isRemovedChanged && begin.equals(dates.begin())) {
            return dates;
        }
        final Map<NodeId, Instant> removedSince = isRemovedChanged ? Map.copyOf(removed) : dates.removed();
        isRemovedChanged = false;
        return new TableSnapshot.Dates(hasSelfChanged ? snapshots.now() : dates.self(), begin, removedSince);
    }
}
