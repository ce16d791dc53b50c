package io.gossip.core.send;

import io.gossip.NodeAddress;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.spi.Transport;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Tells the transport which addresses belong to members. They are collected only if the transport asks. Protocol thread only. */
public final class MemberAddresses implements Supplier<Set<NodeAddress>> {
    private final MemberTable table;
    private final Transport transport;
    private long reportedChange;

    /** Creates the reporter for one member table. */
    public MemberAddresses(final MemberTable table, final Transport transport) {
        this.table = table;
        this.transport = transport;
    }

    /** Notifies the transport if the table has changed. Called in every duty cycle. */
    public void update() {
        if (reportedChange != table.changeCount()) {
            reportedChange = table.changeCount();
            transport.onMembersChanged(this);
        }
    }

    @Override
    public Set<NodeAddress> get() {
        final Set<NodeAddress> addresses = new LinkedHashSet<>();
        for (final Member member : table.peers()) {
            addresses.add(member.address());
        }
        return addresses;
    }
}
