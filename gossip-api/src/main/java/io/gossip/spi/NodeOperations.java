package io.gossip.spi;

import io.gossip.InvalidValueException;
import io.gossip.MessageLimits;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.SeedSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.concurrent.IdleStrategy;

/**
 * How a node is run: what the builder has collected beside its configuration. Grows by methods, so that it can. Nobody changes one that
 * was handed out; values are checked by the builder.
 */
public final class NodeOperations {
    /** Bytes of packets a second at the most where neither that nor the byte budget is set. */
    public static final long DEFAULT_MAX_BYTE_BUDGET = 1_000_000;

    private static final NodeOperations NONE = new NodeOperations();

    private List<SeedSource> seedSources = List.of();
    private Set<NodeId> members = Set.of();
    private Optional<Duration> forgetFailedAfter = Optional.empty();
    private Optional<Duration> leaveAtShutdown = Optional.empty();
    private Optional<Duration> leaveAtClose = Optional.empty();
    private Optional<NodeAccess> access = Optional.empty();
    private Optional<Duration> toleratedPause = Optional.empty();
    private MessageLimits messageLimits = MessageLimits.defaults();
    private Optional<NodeAddress> http = Optional.empty();
    private Set<NodeId> voters = Set.of();
    private Optional<Duration> dutyTime = Optional.empty();
    private OptionalLong maxByteBudget = OptionalLong.empty();
    private boolean hasDefaultByteBudgets;
    private String zone = "";
    private boolean isOnlooker;
    private Optional<IdleStrategy> idleStrategy = Optional.empty();
    private Optional<TransportProvider> transportProvider = Optional.empty();

    private NodeOperations() {}

    private NodeOperations copy() {
        final NodeOperations copy = new NodeOperations();
        copy.seedSources = seedSources;
        copy.members = members;
        copy.forgetFailedAfter = forgetFailedAfter;
        copy.leaveAtShutdown = leaveAtShutdown;
        copy.leaveAtClose = leaveAtClose;
        copy.access = access;
        copy.toleratedPause = toleratedPause;
        copy.messageLimits = messageLimits;
        copy.http = http;
        copy.voters = voters;
        copy.dutyTime = dutyTime;
        copy.maxByteBudget = maxByteBudget;
        copy.hasDefaultByteBudgets = hasDefaultByteBudgets;
        copy.zone = zone;
        copy.isOnlooker = isOnlooker;
        copy.idleStrategy = idleStrategy;
        copy.transportProvider = transportProvider;
        return copy;
    }

    /** {@return nothing but what the configuration says} */
    public static NodeOperations none() {
        return NONE;
    }

    /** {@return where members are looked for, again and again} */
    public List<SeedSource> seedSources() {
        return seedSources;
    }

    /**
     * {@return the same with these sources}
     *
     * @param value in place of all before, copied
     * @throws InvalidValueException when the list or an element is null
     */
    public NodeOperations withSeedSources(final List<SeedSource> value) {
        final NodeOperations next = copy();
        next.seedSources = Arguments.copyOf(value, "seedSources");
        return next;
    }

    /** {@return the members declared by name, whose addresses come from the seeds; empty when nobody is} */
    public Set<NodeId> members() {
        return members;
    }

    /**
     * {@return the same with these members}
     *
     * @param value in place of all before, copied
     * @throws InvalidValueException when the set or an element is null
     */
    public NodeOperations withMembers(final Set<NodeId> value) {
        final NodeOperations next = copy();
        next.members = Collections.unmodifiableSet(new TreeSet<>(Arguments.copyOf(value, "members")));
        return next;
    }

    /** {@return how long a failed member counts for the quorum in open membership; empty for as long as it is remembered} */
    public Optional<Duration> forgetFailedAfter() {
        return forgetFailedAfter;
    }

    /**
     * {@return the same with this time}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withForgetFailedAfter(final Duration value) {
        final NodeOperations next = copy();
        next.forgetFailedAfter = Optional.of(Arguments.notNull(value, "forgetFailedAfter"));
        return next;
    }

    /** {@return how long a good-bye may take when the JVM ends; empty when there is none} */
    public Optional<Duration> leaveAtShutdown() {
        return leaveAtShutdown;
    }

    /**
     * {@return the same with this time}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withLeaveAtShutdown(final Duration value) {
        final NodeOperations next = copy();
        next.leaveAtShutdown = Optional.of(Arguments.notNull(value, "leaveAtShutdown"));
        return next;
    }

    /** {@return how long a good-bye may take when the node is closed; empty when there is none} */
    public Optional<Duration> leaveAtClose() {
        return leaveAtClose;
    }

    /**
     * {@return the same with this time}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withLeaveAtClose(final Duration value) {
        final NodeOperations next = copy();
        next.leaveAtClose = Optional.of(Arguments.notNull(value, "leaveAtClose"));
        return next;
    }

    /** {@return who may talk to it; empty for anybody} */
    public Optional<NodeAccess> access() {
        return access;
    }

    /**
     * {@return the same with this access}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withAccess(final NodeAccess value) {
        final NodeOperations next = copy();
        next.access = Optional.of(Arguments.notNull(value, "access"));
        return next;
    }

    /** {@return how long a process may stand still without being taken for dead; empty for no longer than it takes to be sure} */
    public Optional<Duration> toleratedPause() {
        return toleratedPause;
    }

    /**
     * {@return the same with this time}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withToleratedPause(final Duration value) {
        final NodeOperations next = copy();
        next.toleratedPause = Optional.of(Arguments.notNull(value, "toleratedPause"));
        return next;
    }

    /** {@return bounds of what the node publishes} */
    public MessageLimits messageLimits() {
        return messageLimits;
    }

    /**
     * {@return the same with these bounds}
     *
     * @throws InvalidValueException when they are null
     */
    public NodeOperations withMessageLimits(final MessageLimits value) {
        final NodeOperations next = copy();
        next.messageLimits = Arguments.notNull(value, "messageLimits");
        return next;
    }

    /** {@return where it answers over HTTP; empty when it does not} */
    public Optional<NodeAddress> http() {
        return http;
    }

    /**
     * {@return the same, answering there}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withHttp(final NodeAddress value) {
        final NodeOperations next = copy();
        next.http = Optional.of(Arguments.notNull(value, "http"));
        return next;
    }

    /** {@return who confirms duties; empty when nobody is named} */
    public Set<NodeId> voters() {
        return voters;
    }

    /**
     * {@return the same with these voters}
     *
     * @param value in place of all before, copied
     * @throws InvalidValueException when the set or an element is null
     */
    public NodeOperations withVoters(final Set<NodeId> value) {
        final NodeOperations next = copy();
        next.voters = Collections.unmodifiableSet(new TreeSet<>(Arguments.copyOf(value, "voters")));
        return next;
    }

    /** {@return how long a duty stays with a member that is silent; empty for the default of duties} */
    public Optional<Duration> dutyTime() {
        return dutyTime;
    }

    /**
     * {@return the same with this time}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withDutyTime(final Duration value) {
        final NodeOperations next = copy();
        next.dutyTime = Optional.of(Arguments.notNull(value, "dutyTime"));
        return next;
    }

    /** {@return bytes of packets a second while something waits; empty for no more than the byte budget} */
    public OptionalLong maxByteBudget() {
        return maxByteBudget;
    }

    /** {@return the same with that many bytes a second} */
    public NodeOperations withMaxByteBudget(final long value) {
        final NodeOperations next = copy();
        next.maxByteBudget = OptionalLong.of(value);
        next.hasDefaultByteBudgets = false;
        return next;
    }

    /** {@return whether no byte budget was set, so that only congestion control limits bulk transfers} */
    public boolean hasDefaultByteBudgets() {
        return hasDefaultByteBudgets;
    }

    /** {@return the same for a node on which no byte budget was set} */
    public NodeOperations withDefaultByteBudgets() {
        final NodeOperations next = withMaxByteBudget(DEFAULT_MAX_BYTE_BUDGET);
        next.hasDefaultByteBudgets = true;
        return next;
    }

    /** {@return the zone it is in; empty for that of its id} */
    public String zone() {
        return zone;
    }

    /**
     * {@return the same in that zone}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withZone(final String value) {
        final NodeOperations next = copy();
        next.zone = Arguments.notNull(value, "zone");
        return next;
    }

    /** {@return whether it only looks on, and is none of the members} */
    public boolean isOnlooker() {
        return isOnlooker;
    }

    /** {@return the same, which only looks on, or is a member} */
    public NodeOperations withOnlooker(final boolean value) {
        final NodeOperations next = copy();
        next.isOnlooker = value;
        return next;
    }

    /** {@return how the node's thread waits for work; empty if it blocks in {@link Transport#await}} */
    public Optional<IdleStrategy> idleStrategy() {
        return idleStrategy;
    }

    /**
     * {@return a copy with this idle strategy}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withIdleStrategy(final IdleStrategy value) {
        final NodeOperations next = copy();
        next.idleStrategy = Optional.of(Arguments.notNull(value, "idleStrategy"));
        return next;
    }

    /** {@return the provider that opens the node's transport; empty if it is looked up by name} */
    public Optional<TransportProvider> transportProvider() {
        return transportProvider;
    }

    /**
     * {@return a copy with this provider}
     *
     * @throws InvalidValueException when it is null
     */
    public NodeOperations withTransportProvider(final TransportProvider value) {
        final NodeOperations next = copy();
        next.transportProvider = Optional.of(Arguments.notNull(value, "transportProvider"));
        return next;
    }

    private List<Object> values() {
        return List.of(
                seedSources,
                members,
                forgetFailedAfter,
                leaveAtShutdown,
                leaveAtClose,
                access,
                toleratedPause,
                messageLimits,
                http,
                voters,
                dutyTime,
                maxByteBudget,
                hasDefaultByteBudgets,
                zone,
                isOnlooker,
                idleStrategy,
                transportProvider);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof NodeOperations that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return Objects.hash(values());
    }

    @Override
    public String toString() {
        return "seedSources=" + seedSources + " members=" + members + " forgetFailedAfter=" + forgetFailedAfter
                + " leaveAtShutdown=" + leaveAtShutdown + " leaveAtClose=" + leaveAtClose + " access=" + access
                + " toleratedPause=" + toleratedPause
                + " "
                + messageLimits + " http=" + http + " voters=" + voters + " dutyTime=" + dutyTime
                + " maxByteBudget=" + maxByteBudget + " zone=" + zone + " onlooker=" + isOnlooker + " idleStrategy="
                + idleStrategy + " transportProvider=" + transportProvider;
    }
}
