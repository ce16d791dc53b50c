package io.gossip.core.view;

import io.gossip.ClusterDomainState;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.core.callback.WarningLog;
import io.gossip.spi.file.SettingLog;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Warns once if a node in OPEN membership has an inactive failure domain, because no quorum rule is safe there. Thread-safe. */
public final class InactiveDomainWarning {
    private final NodeId self;
    private final QuorumRule rule;
    private final WarningLog log;
    private final AtomicBoolean isPending;

    public InactiveDomainWarning(final NodeConfig config, final QuorumRule rule, final WarningLog log) {
        this.self = config.nodeId();
        this.rule = rule;
        this.log = log;
        this.isPending = new AtomicBoolean(config.membershipMode() == MembershipMode.OPEN);
    }

    /** Examines a new declaration. */
    public void check(final Declaration declaration) {
        if (isPending.get() && hasInactiveDomain(declaration) && isPending.compareAndSet(true, false)) {
            log.warn(
                    SettingLog.warning(
                            "membershipMode='OPEN' node=" + self,
                            "a failure domain is inactive, and OPEN membership cannot tell its absent members from active ones that are cut"
                                    + " off; use MANAGED membership by listing all members in the setting members or GOSSIP_MEMBERS"));
        }
    }

    /** An empty active map means that the application has not set one yet. */
    private boolean hasInactiveDomain(final Declaration declaration) {
        if (!declaration.quorumProvider().goesByDomains()
                || declaration.domains().activeMap().isEmpty()) {
            return false;
        }
        return !declaration.isSelfActive()
                || declaration.domains().activeMap().containsValue(ClusterDomainState.INACTIVE)
                || hasStandby(declaration, declaration.nodes().keySet())
                || hasStandby(
                        declaration, declaration.peerDomains().configured().keySet())
                || hasStandby(declaration, declaration.peerDomains().learned().keySet());
    }

    private boolean hasStandby(final Declaration declaration, final Set<NodeId> members) {
        return members.stream().anyMatch(id -> rule.isStandby(declaration, id));
    }
}
