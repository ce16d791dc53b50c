package io.gossip.core.view;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.membership.MemberList;
import io.gossip.core.membership.MemberSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.EpochClock;

/**
 * Holds the member table that the {@link QuorumTracker} has published and the application's declaration, and combines them into the view.
 * Any thread may read and declare.
 */
public final class Snapshots implements Supplier<ClusterView> {
    private record Cached(TableSnapshot table, Declaration declaration, ClusterView view) {}

    private final ViewComposer composer;
    private final EpochClock clock;
    private final Declaration firstDeclaration;
    private final AtomicReference<Declaration> declaration;
    private volatile TableSnapshot table;
    private volatile Cached cached;
    /** Those known before this node ceased to take part. */
    private volatile MemberList lastMembers = MemberList.NONE;

    /** Lives of members that only the application knows. */
    private final Map<NodeId, Generation> vouched = new ConcurrentHashMap<>();

    public Snapshots(
            final NodeConfig config,
            final NodeAddress selfAddress,
            final Incarnation selfIncarnation,
            final EpochClock clock) {
        this.composer = new ViewComposer(config, selfAddress);
        this.clock = clock;
        final Instant begin = now();
        this.firstDeclaration = Declaration.first(config);
        this.declaration = new AtomicReference<>(firstDeclaration);
        this.table = TableSnapshot.alone(
                0, NodeStatus.NOT_IN_QUORUM, selfIncarnation, new TableSnapshot.Dates(begin, begin, Map.of()));
    }

    Instant now() {
        return Instant.ofEpochMilli(clock.time());
    }

    /**
     * Any thread.
     *
     * @param change makes the next declaration of the last; the same one where nothing changes. May be called again
     * @return whether something changed
     * @throws InvalidValueException when the change is not sound
     */
    public boolean declare(final UnaryOperator<Declaration> change) {
        while (true) {
            final Declaration last = declaration.get();
            final Declaration next = change.apply(last);
            if (next == last || declaration.compareAndSet(last, next)) {
                return next != last;
            }
        }
    }

    public Declaration declaration() {
        return declaration.get();
    }

    /** @return what is held of a node, as published last; null when nothing is */
    public MemberSnapshot member(final NodeId id) {
        return table.members().find(id);
    }

    /** @return whether a node is shown under a declaration */
    public boolean isShown(final NodeId id, final Declaration under) {
        return composer.isShown(id, table.members().find(id), under);
    }

    /**
     * Any thread.
     *
     * @return whether a record of that life goes with the status that its owner is shown with: either may be news here before the other, and
     *     what a dead process wrote would pass for the word of the living
     */
    public boolean isShownIn(final NodeId id, final long counter, final long nonce) {
        final MemberSnapshot member =
                id.equals(composer.self) ? null : table.members().find(id);
        return member == null || isShownIn(id, member.incarnation().generation(), counter, nonce);
    }

    /** {@return whether a node is shown now, and in that generation; looks the member up once; any thread} */
    public boolean isRecordShown(final NodeId id, final long counter, final long nonce) {
        if (id.equals(composer.self)) {
            return true;
        }
        final MemberSnapshot member = table.members().find(id);
        return composer.isShown(id, member, declaration())
                && (member == null || isShownIn(id, member.incarnation().generation(), counter, nonce));
    }

    /** @return whether a record of that generation goes with the status in a view */
    public boolean isShownIn(final ClusterView.Member member, final Generation life) {
        final Generation shown = member.incarnation().generation();
        // There is nothing to compare where it never came.
        return member.id().equals(composer.self)
                || shown.equals(Generation.NONE)
                || isShownIn(member.id(), shown, life.counter(), life.nonce());
    }

    /** @return the same for a member that is shown in that life from now on */
    public boolean isShownIn(final NodeId id, final Generation shown, final Generation life) {
        return isShownIn(id, shown, life.counter(), life.nonce());
    }

    private boolean isShownIn(final NodeId id, final Generation shown, final long counter, final long nonce) {
        return isSame(shown, counter, nonce)
                || isSame(vouched.getOrDefault(id, shown), counter, nonce)
                // Of one that is DOWN, a later record was brought by an application, or it is back: nobody takes it for
                // the word of the dead.
                || (Generation.compare(counter, nonce, shown.counter(), shown.nonce()) > 0
                        && !status(id).countsAsUp());
    }

    private static boolean isSame(final Generation life, final long counter, final long nonce) {
        return life.counter() == counter && life.nonce() == nonce;
    }

    /** The application brings the record of a later life than its owner was met in: that is shown, too. */
    public void vouch(final NodeId owner, final Generation life) {
        final MemberSnapshot member = table.members().find(owner);
        if (member != null && life.compareTo(member.incarnation().generation()) > 0) {
            vouched.put(owner, life);
        }
    }

    /** @return how a node is shown now, INVALID when it is not; costs no view */
    public NodeStatus status(final NodeId id) {
        return id.equals(composer.self)
                ? selfStatus()
                : shownStatus(id, table.members().find(id), declaration.get());
    }

    /** Tells how each node is shown now, this one first; costs no view. */
    public void forEachStatus(final BiConsumer<NodeId, NodeStatus> visitor) {
        visitor.accept(composer.self, selfStatus());
        composer.forEachPeer(table, declaration.get(), visitor);
    }

    /** @return how this node is shown */
    public NodeStatus selfStatus() {
        return declaration.get().opinions().ofSelf().orElse(table.selfStatus());
    }

    /** @return how a peer is shown, INVALID when it is not */
    NodeStatus shownStatus(final NodeId id, final MemberSnapshot member, final Declaration under) {
        return composer.shownStatus(id, member, table, under);
    }

    /** The state machine had its say: what the application thought of this node is over. */
    public void dropOpinionOfSelf() {
        if (declaration.get().opinions().ofSelf().isPresent()) {
            declare(last -> last.withOpinions(last.opinions().withSelf(Optional.empty())));
        }
    }

    /**
     * What was thought of members that have turned since is over. Protocol thread, after it has published.
     *
     * @param seen the declaration picked up last
     * @return the one that counts as picked up now
     */
    public Declaration dropPastOpinions(final Declaration seen) {
        final Declaration last = declaration.get();
        if (last.opinions().ofPeers().isEmpty()) {
            return seen;
        }
        final Declaration next = last.withOpinions(last.opinions().about(table.members()));
        // Where somebody declares meanwhile, there is another cycle to come.
        return next != last && declaration.compareAndSet(last, next) && seen == last ? next : seen;
    }

    /** @return what was declared before anything was */
    public Declaration firstDeclaration() {
        return firstDeclaration;
    }

    /** @return what was published last; another one after each change */
    public TableSnapshot table() {
        return table;
    }

    /** @return the view of what is published and declared now; composed once per change, whoever asks first */
    public ClusterView view() {
        return view(table, declaration.get());
    }

    private ClusterView view(final TableSnapshot tableNow, final Declaration declarationNow) {
        final Cached last = cached;
        if (last != null && last.table() == tableNow && last.declaration() == declarationNow) {
            return last.view();
        }
        final ClusterView view = composer.compose(tableNow, declarationNow);
        cached = new Cached(tableNow, declarationNow, view);
        return view;
    }

    /** The same as {@link #view}. */
    @Override
    public ClusterView get() {
        return view();
    }

    /**
     * For the state machine, which goes by what it said itself.
     *
     * @return whether the quorum holds in one and the same view, without making one where counting is enough
     */
    public boolean inQuorum() {
        dropOpinionOfSelf();
        final TableSnapshot tableNow = table;
        final Declaration declarationNow = declaration.get();
        return composer.inQuorum(tableNow, declarationNow, () -> view(tableNow, declarationNow));
    }

    /** @return epoch milliseconds of the last sign of life of a peer, 0 when there was none */
    public long lastUpdateMs(final NodeId id) {
        final MemberSnapshot member = table.members().find(id);
        return member == null ? 0 : member.heardMs();
    }

    /** @return addresses of the members published last, also if none are now, but for those that left; sorted */
    public List<NodeAddress> knownPeers(final int max) {
        final MemberList present = table.members();
        return (present == MemberList.NONE ? lastMembers : present)
                .all().stream()
                        .filter(member -> !member.hasLeft() && member.address().port() != 0)
                        .map(MemberSnapshot::address)
                        .distinct()
                        .sorted()
                        .limit(max)
                        .toList();
    }

    /** @return where this node is shown */
    public NodeAddress selfAddress() {
        return composer.selfAddress();
    }

    /** This node is somewhere else now. */
    public void showAt(final NodeAddress address) {
        composer.selfAddress(address);
        cached = null;
    }

    /** A member is not in the table any more. Protocol thread only. */
    void onRemoved(final NodeId id) {
        vouched.remove(id);
    }

    /** Replaces the published table. Protocol thread only. */
    void publish(final TableSnapshot next) {
        if (next.members() == MemberList.NONE && table.members() != MemberList.NONE) {
            lastMembers = table.members();
        }
        table = next;
        // The cached view is of no further use, and is larger than the table.
        cached = null;
    }

    /**
     * No run is going on: this node is DOWN, the others stay as they were last seen.
     *
     * @return this node's status as it was shown until now
     */
    public NodeStatus publishStopped() {
        final NodeStatus shown = selfStatus();
        dropOpinionOfSelf();
        final TableSnapshot last = table;
        table = new TableSnapshot(
                last.changeNumber() + 1,
                last.changeNumber() + 1,
                NodeStatus.DOWN,
                last.selfIncarnation(),
                last.members(),
                last.buriedFailures(),
                last.suspected(),
                Optional.empty(),
                Map.of(),
                last.selfStatus().countsAsUp()
                        ? new TableSnapshot.Dates(
                                now(), last.dates().begin(), last.dates().removed())
                        : last.dates());
        return shown;
    }
}
