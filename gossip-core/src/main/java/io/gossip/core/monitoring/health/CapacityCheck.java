package io.gossip.core.monitoring.health;

import io.gossip.NodeCounter;
import io.gossip.StoreLimits;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.store.ChunkSource;
import io.gossip.store.ExceededLimit;
import io.gossip.store.OwnerDigest;
import io.gossip.store.Replica;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Says what this node is short of, since it then refuses what others write, or whom they speak of: places and memory. What the process is
 * short of besides, as a disk, others find. Looks twice a second, as {@link HealthMonitor} does. Protocol thread only.
 */
public final class CapacityCheck {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** In a large cluster a member speaks to this node once in some minutes. A record that its owner knows nothing of was made up. */
    private static final long LAPSE_NS = TimeUnit.MINUTES.toNanos(10);

    private final StoreLimits limits;
    private final MemberTable table;
    private final Replica replica;
    private final NodeCounters counters;
    private final Findings findings;
    private final List<Supplier<Finding>> others;
    /** By the hash of their owner, who is held: so there are no more than owners. */
    private final Map<Long, Refused> refused = new LinkedHashMap<>();

    private final Map<Supplier<Finding>, Finding> told = new HashMap<>();
    private final OwnerDigest visible = new OwnerDigest();
    private final AbbreviatedList owners = new AbbreviatedList();
    private long nextNs = Long.MIN_VALUE;
    private long membersRefused;
    private long undeclaredRefused;

    /** A record that is further than what is shown of its owner. */
    private record Refused(ExceededLimit limit, long counter, long nonce, long version, long atNs) {}

    /**
     * @param limits of the store
     * @param table the members
     * @param replica refuses records
     * @param counters tell whether members were refused
     * @param findings told of what is found
     * @param others each says what else is wrong with the process, null while nothing is; quick
     */
    public CapacityCheck(
            final StoreLimits limits,
            final MemberTable table,
            final Replica replica,
            final NodeCounters counters,
            final Findings findings,
            final List<Supplier<Finding>> others) {
        this.limits = limits;
        this.table = table;
        this.replica = replica;
        this.counters = counters;
        this.findings = findings;
        this.others = others;
        this.membersRefused = countRefusedMembers();
        this.undeclaredRefused = counters.value(NodeCounter.UNDECLARED_REFUSED);
    }

    private long countRefusedMembers() {
        return counters.value(NodeCounter.CLAIMS_REFUSED) + counters.value(NodeCounter.JOINERS_REFUSED);
    }

    /** A chunk was refused, as the last that was merged. */
    public void onRefused(final ChunkSource chunk, final long nowNs) {
        final ExceededLimit limit = replica.exceeded();
        if (limit != null) {
            refused.put(
                    chunk.ownerHash(),
                    new Refused(limit, chunk.counter(), chunk.nonce(), chunk.targetVersion(), nowNs));
        }
    }

    /** An owner says itself how far its record is. */
    public void onOwnerVersion(
            final long owner, final long counter, final long nonce, final long version, final long nowNs) {
        final Refused record = refused.isEmpty() ? null : refused.get(owner);
        if (record != null && record.counter() == counter && record.nonce() == nonce && record.version() <= version) {
            refused.put(owner, new Refused(record.limit(), counter, nonce, record.version(), nowNs));
        }
    }

    /** A cycle is over. */
    public void check(final long nowNs) {
        if (nextNs == Long.MIN_VALUE) {
            // A node that starts has better things to do.
            nextNs = nowNs + INTERVAL_NS;
        } else if (nowNs >= nextNs) {
            nextNs = nowNs + INTERVAL_NS;
            lookAtRecords(nowNs);
            lookAtMembers(nowNs);
            for (int i = 0; i < others.size(); i++) { // without an iterator: this is looked at again and again
                take(others.get(i), nowNs);
            }
        }
    }

    private void lookAtRecords(final long nowNs) {
        if (refused.isEmpty()) {
            return;
        }
        refused.entrySet().removeIf(entry -> isOver(entry.getKey(), entry.getValue(), nowNs));
        if (refused.isEmpty()) {
            findings.end(FindingCode.VALUES_REFUSED);
            return;
        }
        // Of several limits the one that was met first: there is one sentence at a time.
        final ExceededLimit limit = refused.values().iterator().next().limit();
        owners.clear();
        for (final Map.Entry<Long, Refused> entry : refused.entrySet()) {
            final Member owner = table.find(entry.getKey());
            if (owner != null && entry.getValue().limit() == limit) {
                owners.add(owner);
            }
        }
        findings.replace(finding(limit), nowNs);
    }

    private boolean isOver(final long owner, final Refused record, final long nowNs) {
        if (nowNs - record.atNs() >= LAPSE_NS || !replica.visible(owner, visible)) {
            return true;
        }
        final boolean isSameLife = visible.counter() == record.counter() && visible.nonce() == record.nonce();
        return isSameLife ? visible.frontier() >= record.version() : visible.counter() > record.counter();
    }

    private Finding finding(final ExceededLimit limit) {
        final String begin = "what others wrote is not shown here: " + owners + " exceed ";
        return limit == ExceededLimit.SYSTEM_MEMORY
                ? new Finding(
                        FindingCode.VALUES_REFUSED,
                        owners.subject(),
                        begin + "the memory that the JVM gives outside the heap",
                        "raise " + limit.setting() + ", which is the size of the heap unless set")
                : new Finding(
                        FindingCode.VALUES_REFUSED,
                        owners.subject(),
                        begin + limit.setting() + "=" + limit.of(limits),
                        "raise " + limit.setting() + ", the same on all nodes");
    }

    private void lookAtMembers(final long nowNs) {
        final long undeclared = counters.value(NodeCounter.UNDECLARED_REFUSED);
        final long all = countRefusedMembers();
        if (undeclared != undeclaredRefused) {
            undeclaredRefused = undeclared;
            findings.report(
                    new Finding(
                            FindingCode.MEMBERS_REFUSED,
                            "",
                            "there is no room here for another undeclared node, maxUndeclaredOwners="
                                    + limits.maxUndeclaredOwners(),
                            "declare the members by updateCluster, or raise maxUndeclaredOwners"),
                    nowNs);
        } else if (all != membersRefused && table.all().size() >= limits.maxOwners() - 1) {
            findings.report(
                    new Finding(
                            FindingCode.MEMBERS_REFUSED,
                            "",
                            "there is no place here for another member, maxOwners=" + limits.maxOwners()),
                    nowNs);
        }
        membersRefused = all;
    }

    private void take(final Supplier<Finding> other, final long nowNs) {
        final Finding finding = other.get();
        final Finding before = finding == null ? told.remove(other) : told.put(other, finding);
        if (finding != null) {
            findings.report(finding, nowNs);
        } else if (before != null) {
            findings.end(before.code(), before.subject());
        }
    }
}
