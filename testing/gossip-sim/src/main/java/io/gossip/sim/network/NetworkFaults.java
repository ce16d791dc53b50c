package io.gossip.sim.network;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.sim.trace.Trace;
import io.gossip.sim.trace.TraceKind;
import io.gossip.spi.Arguments;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/**
 * What is wrong with a network, changeable at any time. A packet meets the faults of the moment it is sent, and the cuts
 * of the moment it arrives as well. All methods throw {@link InvalidValueException} for an address that the network does
 * not know.
 */
public final class NetworkFaults {
    private final Hosts hosts;
    private final Trace trace;
    private final Long2ObjectHashMap<LinkModel> pairLinks = new Long2ObjectHashMap<>();
    private final LongHashSet cuts = new LongHashSet(LongHashSet.DEFAULT_INITIAL_CAPACITY, 0.65f, false);
    private final LongHashSet datagramCuts = new LongHashSet(LongHashSet.DEFAULT_INITIAL_CAPACITY, 0.65f, false);
    private final LongHashSet streamCuts = new LongHashSet(LongHashSet.DEFAULT_INITIAL_CAPACITY, 0.65f, false);
    private final LongHashSet streamRejections = new LongHashSet(LongHashSet.DEFAULT_INITIAL_CAPACITY, 0.65f, false);
    private final Long2LongHashMap widths = new Long2LongHashMap(Long.MAX_VALUE);
    private final Consumer<Host> unblocked;
    private LinkModel defaultLink;

    NetworkFaults(final Hosts hosts, final Trace trace, final LinkModel defaultLink, final Consumer<Host> unblocked) {
        this.unblocked = unblocked;
        this.hosts = hosts;
        this.trace = trace;
        this.defaultLink = Arguments.notNull(defaultLink, "link");
    }

    /**
     * Sets all links that have none of their own.
     *
     * @param link for every pair that has no other; replaces the previous one
     */
    public void link(final LinkModel link) {
        defaultLink = Arguments.notNull(link, "link");
        note("all", "link " + link);
    }

    /**
     * Sets all links of a node.
     *
     * @param link for all that a node sends and receives, but for pairs with a link of their own; null: as the others
     */
    public void link(final NodeAddress node, final LinkModel link) {
        hosts.require(node).link = link;
        note(node, "link " + link);
    }

    /**
     * Sets the link from one node to another.
     *
     * @param link for what one node sends to another; null: as the others
     */
    public void link(final NodeAddress from, final NodeAddress to, final LinkModel link) {
        final long pair = pair(from, to);
        if (link == null) {
            pairLinks.remove(pair);
        } else {
            pairLinks.put(pair, link);
        }
        note(from, "link to " + to + " " + link);
    }

    /**
     * From now on what some nodes send to others shares one link, unlimited until it is told otherwise.
     *
     * @param senders whose packets it carries
     * @param receivers to whom it does
     * @return that link; packets that several carry pass them in the order of their making
     */
    public SharedLink share(final Set<NodeAddress> senders, final Set<NodeAddress> receivers) {
        final BitSet from = places(Arguments.notNull(senders, "senders"));
        final BitSet to = places(Arguments.notNull(receivers, "receivers"));
        final SharedLink link = new SharedLink(trace, "link of " + new TreeSet<>(senders), from, to);
        senders.forEach(sender -> hosts.require(sender).outgoing.add(link));
        return link;
    }

    private BitSet places(final Set<NodeAddress> nodes) {
        final BitSet places = new BitSet();
        nodes.forEach(node -> places.set(hosts.require(node).index));
        return places;
    }

    /** Limits all that a node sends, and likewise all that it receives. */
    public void bandwidth(final NodeAddress node, final Bandwidth value) {
        Arguments.notNull(value, "bandwidth");
        final Host host = hosts.require(Arguments.notNull(node, "node"));
        if (host.upload == null) {
            host.upload = new SharedLink(trace, "upload of " + node, null, null);
            host.download = new SharedLink(trace, "download of " + node, null, null);
            host.outgoing.add(host.upload);
            host.incoming.add(host.download);
        }
        host.upload.bandwidth(value);
        host.download.bandwidth(value);
    }

    /**
     * Sets the length of a node's socket buffer.
     *
     * @param packets of the best-effort lane that the socket buffer of that node holds, from 1; one more is dropped
     */
    public void socketBuffer(final NodeAddress node, final int packets) {
        final Host host = hosts.require(Arguments.notNull(node, "node"));
        Arguments.inRange(packets, 1, NetworkLimits.MAX_PACKETS, "packets");
        host.socketBufferPackets = packets;
        note(node, "socket buffer " + packets);
    }

    /**
     * Nothing gets from one node to the other any more. The other direction stays, for packets; the reliable lane is
     * cut in both, since its acknowledgements are.
     */
    public void cut(final NodeAddress from, final NodeAddress to) {
        cuts.add(pair(from, to));
        note(from, "cut to " + to);
    }

    /** Undoes {@link #cut} of that direction; no effect when it was not cut. */
    public void mend(final NodeAddress from, final NodeAddress to) {
        cuts.remove(pair(from, to));
        note(from, "mended to " + to);
    }

    /** No packet of the best-effort lane gets from one node to the other any more; the reliable lane does not notice. */
    public void cutDatagrams(final NodeAddress from, final NodeAddress to) {
        datagramCuts.add(pair(from, to));
        note(from, "datagrams cut to " + to);
    }

    /** Undoes {@link #cutDatagrams} of that direction; no effect when they were not cut. */
    public void mendDatagrams(final NodeAddress from, final NodeAddress to) {
        datagramCuts.remove(pair(from, to));
        note(from, "datagrams mended to " + to);
    }

    /** No message of the reliable lane gets from one node to the other any more, as behind a filter for TCP; packets do. */
    public void cutStreams(final NodeAddress from, final NodeAddress to) {
        streamCuts.add(pair(from, to));
        note(from, "streams cut to " + to);
    }

    /**
     * The same, but each connection is refused, as by a filter that rejects: that looks as if nobody listened there. Connections that are
     * open stay open.
     */
    public void rejectStreams(final NodeAddress from, final NodeAddress to) {
        streamRejections.add(pair(from, to));
        note(from, "streams rejected to " + to);
    }

    /** Undoes {@link #cutStreams} and {@link #rejectStreams} of that direction; no effect when they were not cut. */
    public void mendStreams(final NodeAddress from, final NodeAddress to) {
        streamCuts.remove(pair(from, to));
        streamRejections.remove(pair(from, to));
        note(from, "streams mended to " + to);
    }

    /**
     * What is longer gets lost on the way from one node to the other, and nobody is told, as in a tunnel: a packet, and a message of
     * the reliable lane, whose segments are as long as those of the network at either end.
     *
     * @param length most bytes that get there, from 1; {@link Integer#MAX_VALUE}: all
     */
    public void narrow(final NodeAddress from, final NodeAddress to, final int length) {
        if (length < 1) {
            throw new InvalidValueException("must be above zero, length=" + length);
        }
        widths.put(pair(from, to), length);
        note(from, "narrow to " + to + " " + length);
    }

    /**
     * Splits the network into islands that do not reach each other; undoes any earlier partition, keeps cuts.
     *
     * @param groups one island each; the nodes named by none, those opened later included, are one more island
     * @throws InvalidValueException when a group is empty or a node is in two
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // Read only: nothing of another type can get in.
    public final void partition(final Set<NodeAddress>... groups) {
        partition(Arrays.asList(Arguments.notNull(groups, "groups")));
    }

    /** The same for a list of groups. */
    public void partition(final List<Set<NodeAddress>> groups) {
        final Set<NodeAddress> named = new HashSet<>();
        final List<Set<NodeAddress>> sorted = new ArrayList<>();
        for (final Set<NodeAddress> group : Arguments.notNull(groups, "groups")) {
            if (Arguments.notNull(group, "group").isEmpty()) {
                throw new InvalidValueException("empty group, groups=" + groups);
            }
            for (final NodeAddress node : group) {
                hosts.require(node);
                if (!named.add(node)) {
                    throw new InvalidValueException("in two groups, node=" + node);
                }
            }
            sorted.add(new TreeSet<>(group));
        }
        join();
        for (int i = 0; i < sorted.size(); i++) {
            for (final NodeAddress node : sorted.get(i)) {
                hosts.require(node).island = i + 1;
            }
        }
        note("all", "partition " + sorted);
    }

    /** Undoes partitions, cuts and narrow ways. Links and interfaces stay as they are. */
    public void heal() {
        join();
        cuts.clear();
        datagramCuts.clear();
        streamCuts.clear();
        streamRejections.clear();
        widths.clear();
        note("all", "heal");
    }

    /** Sending from that node is refused with a negative code, and nothing reaches it. */
    public void interfaceDown(final NodeAddress node) {
        hosts.require(node).isInterfaceUp = false;
        note(node, "interface down");
    }

    /** Undoes {@link #interfaceDown}. */
    public void interfaceUp(final NodeAddress node) {
        hosts.require(node).isInterfaceUp = true;
        note(node, "interface up");
    }

    /**
     * Messages of that node wait: none leaves it, none that arrives is handed to it. Sends end in no error. It is not the network that
     * is slow then, but the node.
     */
    public void block(final NodeAddress node) {
        hosts.require(node).isBlocked = true;
        note(node, "block");
    }

    /** Undoes {@link #block}, if need be: what waits leaves, in order, and then what has arrived can be polled. */
    public void unblock(final NodeAddress node) {
        hosts.require(node).isBlocked = false;
        note(node, "unblock");
        unblocked.accept(hosts.require(node));
    }

    /** {@return whether a partition, a cut or an interface that is down stops all packets from one node to the other} */
    public boolean isCut(final NodeAddress from, final NodeAddress to) {
        return isCut(hosts.require(Arguments.notNull(from, "from")), hosts.require(Arguments.notNull(to, "to")));
    }

    boolean isCut(final Host from, final Host to) {
        return from.island != to.island
                || !from.isInterfaceUp
                || !to.isInterfaceUp
                || !cuts.isEmpty() && cuts.contains(from.pairWith(to));
    }

    /** @return whether a filter on the way refuses connections */
    boolean isRejected(final Host from, final Host to) {
        return !streamRejections.isEmpty() && streamRejections.contains(from.pairWith(to));
    }

    /** @return whether a filter on the way lets nothing of that lane, or of that length, through */
    boolean isFiltered(final Lane lane, final Host from, final Host to, final int length) {
        final LongHashSet filtered = lane == Lane.RELIABLE ? streamCuts : datagramCuts;
        return lane == Lane.RELIABLE && isRejected(from, to)
                || !filtered.isEmpty() && filtered.contains(from.pairWith(to))
                || !widths.isEmpty() && length > widths.get(from.pairWith(to));
    }

    LinkModel linkOf(final Host from, final Host to) {
        if (!pairLinks.isEmpty()) {
            final LinkModel pair = pairLinks.get(from.pairWith(to));
            if (pair != null) {
                return pair;
            }
        }
        for (int i = 0; i < from.outgoing.size(); i++) {
            final SharedLink shared = from.outgoing.get(i);
            if (shared.modelOrNull() != null && shared.carries(from, to)) {
                return shared.modelOrNull();
            }
        }
        if (from.link != null) {
            return from.link;
        }
        return to.link != null ? to.link : defaultLink;
    }

    private void join() {
        hosts.inOrder().forEach(host -> host.island = 0);
    }

    private long pair(final NodeAddress from, final NodeAddress to) {
        if (Arguments.notNull(from, "from").equals(Arguments.notNull(to, "to"))) {
            throw new InvalidValueException("a node has no link to itself, node=" + from);
        }
        return hosts.require(from).pairWith(hosts.require(to));
    }

    private void note(final Object subject, final String detail) {
        trace.note(TraceKind.FAULT, subject, detail);
    }
}
