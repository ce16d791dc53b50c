package io.gossip.core.node;

import io.gossip.ContactState;
import io.gossip.Generation;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.core.view.Declaration;
import io.gossip.core.view.SelfStatus;
import io.gossip.store.ReplicaListener;
import java.util.Collection;
import java.util.Set;

/**
 * The role of a node that does not use the network, as in an inactive failure domain. It publishes a view of itself and reports
 * imported records.
 */
final class OfflineRole implements Role, ReplicaListener {
    private final NodeMemory memory;
    private final Inbox inbox;
    private final NodeReports reports;
    private final SelfStatus selfStatus;
    private final TimedTask[] tasks;

    OfflineRole(final NodeMemory memory, final Inbox inbox, final NodeReports reports, final SelfStatus selfStatus) {
        this.memory = memory;
        this.inbox = inbox;
        this.reports = reports;
        this.selfStatus = selfStatus;
        this.tasks = new TimedTask[] {selfStatus};
    }

    @Override
    public int beginCycle(final long nowNs) {
        inbox.discard();
        return 0;
    }

    @Override
    public TimedTask[] tasks() {
        return tasks;
    }

    @Override
    public boolean hasNewWrites() {
        return false;
    }

    @Override
    public int pickUpWrites(final long nowNs) {
        return 0;
    }

    @Override
    public void publish() {
        memory.snapshots.publishAlone(selfStatus.status(), memory.owners.self().generation());
    }

    /** An offline node never has a quorum, even if it is the only member. */
    @Override
    public boolean seesQuorum() {
        memory.snapshots.dropOpinionOfSelf();
        return false;
    }

    @Override
    public void endCycle(final long taskDeadlineNs) {}

    @Override
    public void addSeeds(final Collection<NodeAddress> seeds, final long nowNs) {}

    @Override
    public void removeSeed(final NodeAddress seed) {}

    @Override
    public void onMoved() {}

    @Override
    public void onFound(final Set<NodeAddress> addresses, final long nowNs) {}

    @Override
    public void onDeclared(final Declaration declaration, final long nowNs) {}

    @Override
    public void onOwnClaim(final Generation generation, final long version, final long nowNs) {}

    @Override
    public Member find(final NodeId node) {
        return null;
    }

    @Override
    public ContactState contactState(final NodeAddress address) {
        return address.equals(inbox.transport.localAddress()) ? ContactState.SELF : ContactState.WAITING;
    }

    @Override
    public boolean isContactHearsay(final NodeAddress address) {
        return false;
    }

    @Override
    public void ping(final long nodeHash, final NodeAddress address, final PingListener listener, final long nowNs) {
        throw new LifecycleException("this node's failure domain is not active, nodeId=" + memory.config.nodeId()
                + " clusterDomain='" + memory.snapshots.declaration().domains().own() + "'");
    }

    @Override
    public boolean forget(final NodeId node, final long nowNs) {
        return false;
    }

    @Override
    public void giveNotice(final long timeoutNs, final long nowNs) {}

    @Override
    public void sayGoodbye(final long timeoutNs, final long nowNs) {}

    @Override
    public boolean hasSaidGoodbye() {
        return true;
    }

    @Override
    public boolean isLeaveConfirmed() {
        return true;
    }

    @Override
    public long rootHash() {
        return 0;
    }

    @Override
    public void end(final String fact) {}

    @Override
    public void onPublish(
            final NodeId owner,
            final long ownerHash,
            final long counter,
            final long nonce,
            final long fromVersionExclusive,
            final long toVersion,
            final boolean newLife) {
        reports.onValues(owner, this);
    }

    @Override
    public void onForgotten(final NodeId owner) {
        reports.onValues(owner, this);
    }
}
