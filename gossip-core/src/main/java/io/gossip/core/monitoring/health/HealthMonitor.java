package io.gossip.core.monitoring.health;

import io.gossip.ContactState;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeConfig;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.join.Joiner;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.send.Outbox;
import io.gossip.core.view.Snapshots;
import io.gossip.spi.Transport;
import io.gossip.spi.address.BindAddress;
import io.gossip.spi.address.IpLiteral;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Looks around twice a second for what is wrong as a whole and no single event tells: members that nobody is shown, datagrams that get
 * lost, seeds that lead nowhere. Has no deadline of its own, since a node that takes part is never idle for so long: that people are
 * told something changes nothing in the protocol. Protocol thread only.
 */
public final class HealthMonitor {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A seed that starts at the same time may take a moment. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    /** Members in one look; of more than 16 times that, as many as make it 16 looks for all. */
    private static final int SLICE = 256;

    private static final int SLICES = 16;

    private static final NodeAddress IPV6 = new NodeAddress("::1", 1);
    private static final String UNKNOWN_NAME = "correct the name, or enter it where this machine looks up names";

    private static final String DEFAULT_CLUSTER = "default";
    private static final Finding NAMELESS = new Finding(
            FindingCode.DEFAULT_CLUSTER,
            "",
            "the cluster id is \"" + DEFAULT_CLUSTER + "\", as in each program that sets none");

    private final MemberTable table;
    private final Joiner joiner;
    private final Snapshots snapshots;
    private final Findings findings;
    private final BacklogCheck backlog;
    private final boolean isManaged;
    private long nextNs;
    /** Since when nobody else is there. */
    private long aloneNs;

    private int place;
    private final AbbreviatedList hidden = new AbbreviatedList();
    private final AbbreviatedList onlookers = new AbbreviatedList();
    private final AbbreviatedList deaf = new AbbreviatedList();
    private final SlowLinkCheck slowLinks = new SlowLinkCheck();
    private final Contacts contacts;
    private final BiConsumer<NodeAddress, ContactState> toContacts;
    private final String ownCluster;
    private final String ownVersion;
    private boolean wasHidden;
    /** Null where it is none. */
    private final Finding defaultClusterFinding;

    /**
     * @param config whose cluster id and gossip version are named
     * @param table the members
     * @param joiner how reaching seeds stands
     * @param snapshots who is declared
     * @param transport tells what this node is bound to, and which address others are told
     * @param outbox tells what is withheld, and why
     * @param findings told of what is found
     * @param nowNs the present
     */
    public HealthMonitor(
            final NodeConfig config,
            final MemberTable table,
            final Joiner joiner,
            final Snapshots snapshots,
            final Transport transport,
            final Outbox outbox,
            final Findings findings,
            final long nowNs) {
        this.defaultClusterFinding = defaultClusterFindingOrNull(
                config, IpLiteral.isLoopback(transport.boundAddress().host()));
        this.table = table;
        this.joiner = joiner;
        this.snapshots = snapshots;
        this.findings = findings;
        this.backlog = new BacklogCheck(outbox, findings, nowNs);
        this.contacts = new Contacts(transport);
        this.toContacts = contacts::add;
        this.isManaged = config.membershipMode() == MembershipMode.MANAGED;
        this.aloneNs = nowNs;
        this.nextNs = nowNs + INTERVAL_NS;
        this.ownCluster = ", while the clusterId of this node is '" + config.clusterId() + "'";
        this.ownVersion = ", while that of this node is '" + config.gossipVersion() + "'";
    }

    /**
     * @param isOnLoopback whether only this machine reaches this node
     * @return what is wrong with a cluster that others reach and nobody has named; null where that is not so
     */
    public static Finding defaultClusterFindingOrNull(final NodeConfig config, final boolean isOnLoopback) {
        return !isOnLoopback && config.clusterId().equals(DEFAULT_CLUSTER) ? NAMELESS : null;
    }

    /** A cycle is over. */
    public void check(final long nowNs) {
        if (nowNs >= nextNs) {
            nextNs = nowNs + INTERVAL_NS;
            lookAtMembers(nowNs);
            lookAtSeeds(nowNs);
            backlog.check(nowNs);
            if (defaultClusterFinding != null && !table.peers().isEmpty()) {
                findings.report(defaultClusterFinding, nowNs);
            }
        }
    }

    private void lookAtMembers(final long nowNs) {
        final List<Member> all = table.all();
        final int end = Math.min(all.size(), place + Math.max(SLICE, all.size() / SLICES + 1));
        for (; place < end; place++) {
            final Member member = all.get(place);
            if (member.isPresent()) {
                slowLinks.add(member, nowNs);
                add(member);
            }
        }
        if (place >= all.size()) {
            reportHidden(nowNs);
            report(onlookers, FindingCode.ONLOOKER_COUNTS, "counted as a member, though it only looks on: ", "", nowNs);
            report(
                    deaf,
                    FindingCode.DATAGRAMS_LOST,
                    "datagrams between this node and ",
                    " get lost, while the reliable lane works",
                    nowNs);
            slowLinks.report(findings, nowNs);
            place = 0;
            hidden.clear();
            onlookers.clear();
            deaf.clear();
        }
    }

    private void add(final Member member) {
        final boolean isCounted = !isManaged || snapshots.declaration().nodes().containsKey(member.id());
        if (member.isOnlooker() && isCounted) {
            onlookers.add(member);
        }
        // A node that has not been heard yet may be an onlooker.
        if (member.isSchemaKnown() && !member.isOnlooker() && !isCounted) {
            hidden.add(member);
        }
        if (member.link().isReliableOnly()) {
            deaf.add(member);
        }
    }

    /** The second time in a row: an application may declare whom it has just met, or been told of. */
    private void reportHidden(final long nowNs) {
        if (hidden.count == 0) {
            findings.end(FindingCode.HIDDEN);
        } else if (wasHidden) {
            final String nodes = hidden.count == 1
                    ? "a node is hidden since it is"
                    : hidden.count + " nodes are hidden since they are";
            report(hidden, FindingCode.HIDDEN, nodes + " not declared: ", "", nowNs);
        }
        wasHidden = hidden.count > 0;
    }

    private void lookAtSeeds(final long nowNs) {
        if (!table.peers().isEmpty()) {
            aloneNs = nowNs;
        }
        contacts.clear();
        joiner.forEachWanted(toContacts);
        final boolean isSilent = !contacts.isAnybodyThere && nowNs - aloneNs >= PATIENCE_NS && !isRefused();
        report(contacts.foreign, FindingCode.OTHER_CLUSTER, "another cluster answers at ", ownCluster, nowNs);
        report(
                contacts.versions,
                FindingCode.OTHER_VERSION,
                "nodes of another gossipVersion answer at ",
                ownVersion,
                nowNs);
        report(
                contacts.full,
                FindingCode.CLUSTER_FULL,
                "the cluster has no place for another member, says ",
                "",
                nowNs);
        if (isSilent && contacts.silent.count == 0 && contacts.own.count > 0) {
            findings.replace(ownAnswer(), nowNs);
        } else {
            reportSilence(isSilent ? contacts.silent : contacts.none, nowNs);
        }
    }

    private void reportSilence(final AbbreviatedList silent, final long nowNs) {
        if (silent.count > 0 && contacts.isBeyond) {
            findings.replace(
                    new Finding(
                            FindingCode.NOBODY_ANSWERS,
                            silent.subject(),
                            "nobody can be reached at " + silent + " by a node that is bound to " + contacts.bound,
                            BindAddress.FOR_BOTH_FAMILIES),
                    nowNs);
        } else if (silent.count > 0 && contacts.isNameless) {
            findings.replace(
                    new Finding(
                            FindingCode.NOBODY_ANSWERS,
                            silent.subject(),
                            "no address that this node can reach is known for " + silent,
                            BindAddress.canReach(contacts.bound, IPV6)
                                    ? UNKNOWN_NAME
                                    : UNKNOWN_NAME + "; if it has IPv6 addresses only, "
                                            + BindAddress.FOR_BOTH_FAMILIES),
                    nowNs);
        } else {
            report(silent, FindingCode.NOBODY_ANSWERS, "nobody answers at ", "", nowNs);
        }
    }

    private Finding ownAnswer() {
        return new Finding(
                FindingCode.NOBODY_ANSWERS,
                contacts.own.subject(),
                "only this node itself answers at " + contacts.own,
                "if that is a service of Kubernetes, set clusterIP: None, so that it lists all pods; else correct the"
                        + " seeds");
    }

    /** Who says that it cannot reach this node has answered. */
    private boolean isRefused() {
        return findings.shown().stream().anyMatch(finding -> finding.code() == FindingCode.NOT_REACHED);
    }

    private void report(
            final AbbreviatedList nodes,
            final FindingCode code,
            final String fact,
            final String more,
            final long nowNs) {
        if (nodes.count == 0) {
            findings.end(code);
        } else {
            findings.replace(new Finding(code, nodes.subject(), fact + nodes + more), nowNs);
        }
    }

    /** How reaching the addresses stands that somebody has named. */
    private static final class Contacts {
        private final AbbreviatedList foreign = new AbbreviatedList();
        private final AbbreviatedList versions = new AbbreviatedList();
        private final AbbreviatedList full = new AbbreviatedList();
        private final AbbreviatedList silent = new AbbreviatedList();
        private final AbbreviatedList none = new AbbreviatedList();
        private final AbbreviatedList own = new AbbreviatedList();
        private final Transport transport;
        private final NodeAddress bound;
        private boolean isAnybodyThere;
        /** Whether all that is silent has an address of the family that this node is not bound to. */
        private boolean isBeyond;
        /** Whether all that is silent is a name that leads nowhere. */
        private boolean isNameless;

        Contacts(final Transport transport) {
            this.transport = transport;
            this.bound = transport.boundAddress();
        }

        void clear() {
            foreign.clear();
            versions.clear();
            full.clear();
            silent.clear();
            own.clear();
            isAnybodyThere = false;
            isBeyond = true;
            isNameless = true;
        }

        /** A name that has an address can be out of reach, too. */
        private boolean isUnknownName(final NodeAddress address) {
            return IpLiteral.parseOrNull(address.host()) == null
                    && transport.addressesOf(address).equals(List.of(address));
        }

        void add(final NodeAddress address, final ContactState state) {
            switch (state) {
                case OTHER_CLUSTER -> foreign.add(address);
                case OTHER_VERSION -> versions.add(address);
                case FULL -> full.add(address);
                case WAITING, UNREACHABLE -> {
                    silent.add(address);
                    isBeyond &= !BindAddress.canReach(bound, address);
                    isNameless &= state == ContactState.UNREACHABLE && isUnknownName(address);
                }
                case CONTACTED -> isAnybodyThere = true;
                case SELF -> {
                    if (!address.equals(transport.localAddress())) {
                        own.add(address);
                    }
                }
            }
        }
    }
}
