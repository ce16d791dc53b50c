package io.gossip.spi;

import io.gossip.InvalidValueException;
import io.gossip.MessageLimits;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.SeedSource;
import io.gossip.spi.annotation.Internal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.concurrent.IdleStrategy;

/**
 * The operational settings that the builder collects in addition to a node's configuration. Effectively immutable. The builder validates
 * the values.
 */
public final class NodeOperations {
    /** The maximum send rate in bytes a second if no byte budget is set. */
    public static final long DEFAULT_MAX_BYTE_BUDGET = 1_000_000;

    private static final Duration MAX_WRITE_LINGER = Duration.ofSeconds(1);
    private static final NodeOperations NONE = new NodeOperations();

    private List<SeedSource> seedSources = List.of();
    private Set<NodeId> members = Set.of();
    private Map<NodeId, String> memberDomains = Map.of();
    private Optional<Duration> forgetFailedAfter = Optional.empty();
    private Optional<Duration> leaveAtShutdown = Optional.empty();
    private Optional<Duration> leaveAtClose = Optional.empty();
    private Optional<NodeAccess> access = Optional.empty();
    private Optional<Duration> toleratedPause = Optional.empty();
    private Duration awaitRecords = Duration.ZERO;
    private Duration writeLinger = Duration.ZERO;
    private MessageLimits messageLimits = MessageLimits.defaults();
    private Optional<NodeAddress> http = Optional.empty();
    private Set<NodeId> voters = Set.of();
    private Optional<Duration> dutyTime = Optional.empty();
    private OptionalLong maxByteBudget = OptionalLong.empty();
    private boolean hasDefaultByteBudgets;
    private Optional<String> formerClusterId = Optional.empty();
    private String zone = "";
    private boolean isOnlooker;
    private boolean mayStartAlone;
    private Optional<IdleStrategy> idleStrategy = Optional.empty();
    private Optional<TransportProvider> transportProvider = Optional.empty();

    private NodeOperations() {}

    private NodeOperations copy() {
        final NodeOperations copy = new NodeOperations();
        copy.seedSources = seedSources;
        copy.members = members;
        copy.memberDomains = memberDomains;
        copy.forgetFailedAfter = forgetFailedAfter;
        copy.leaveAtShutdown = leaveAtShutdown;
        copy.leaveAtClose = leaveAtClose;
        copy.access = access;
        copy.toleratedPause = toleratedPause;
        copy.awaitRecords = awaitRecords;
        copy.writeLinger = writeLinger;
        copy.messageLimits = messageLimits;
        copy.http = http;
        copy.voters = voters;
        copy.dutyTime = dutyTime;
        copy.maxByteBudget = maxByteBudget;
        copy.hasDefaultByteBudgets = hasDefaultByteBudgets;
        copy.formerClusterId = formerClusterId;
        copy.zone = zone;
        copy.isOnlooker = isOnlooker;
        copy.mayStartAlone = mayStartAlone;
        copy.idleStrategy = idleStrategy;
        copy.transportProvider = transportProvider;
        return copy;
    }

    /** {@return the defaults} */
    public static NodeOperations none() {
        return NONE;
    }

    /** {@return the seed sources, which are queried periodically} */
    public List<SeedSource> seedSources() {
        return seedSources;
    }

    /**
     * {@return a copy with these seed sources}
     *
     * @param value replaces the earlier sources; copied
     * @throws InvalidValueException if it or an element is null
     */
    public NodeOperations withSeedSources(final List<SeedSource> value) {
        final NodeOperations next = copy();
        next.seedSources = Arguments.copyOf(value, "seedSources");
        return next;
    }

    /** {@return the members that are declared by id and located through the seeds; may be empty} */
    public Set<NodeId> members() {
        return members;
    }

    /**
     * {@return a copy with these members}
     *
     * @param value replaces the earlier members; copied
     * @throws InvalidValueException if it or an element is null
     */
    public NodeOperations withMembers(final Set<NodeId> value) {
        final NodeOperations next = copy();
        next.members = Collections.unmodifiableSet(new TreeSet<>(Arguments.copyOf(value, "members")));
        return next;
    }

    /**
     * {@return the failure domains that are declared by node id; may be empty}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    public Map<NodeId, String> memberDomains() {
        return memberDomains;
    }

    /**
     * {@return a copy with these failure domains}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    public NodeOperations withMemberDomains(final Map<NodeId, String> value) {
        final NodeOperations next = copy();
        next.memberDomains = Collections.unmodifiableMap(new TreeMap<>(Arguments.notNull(value, "memberDomains")));
        return next;
    }

    /** {@return how long a failed member counts for the quorum in open membership; empty for as long as it is remembered} */
    public Optional<Duration> forgetFailedAfter() {
        return forgetFailedAfter;
    }

    /**
     * {@return a copy with this expiry time of failed members}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withForgetFailedAfter(final Duration value) {
        final NodeOperations next = copy();
        next.forgetFailedAfter = Optional.of(Arguments.notNull(value, "forgetFailedAfter"));
        return next;
    }

    /** {@return the timeout of the graceful leave at JVM shutdown; empty if the node does not leave then} */
    public Optional<Duration> leaveAtShutdown() {
        return leaveAtShutdown;
    }

    /**
     * {@return a copy with this leave timeout at JVM shutdown}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withLeaveAtShutdown(final Duration value) {
        final NodeOperations next = copy();
        next.leaveAtShutdown = Optional.of(Arguments.notNull(value, "leaveAtShutdown"));
        return next;
    }

    /** {@return the timeout of the graceful leave when the node is closed; empty if it does not leave then} */
    public Optional<Duration> leaveAtClose() {
        return leaveAtClose;
    }

    /**
     * {@return a copy with this leave timeout at close}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withLeaveAtClose(final Duration value) {
        final NodeOperations next = copy();
        next.leaveAtClose = Optional.of(Arguments.notNull(value, "leaveAtClose"));
        return next;
    }

    /** {@return the access control settings; empty if access is unrestricted} */
    public Optional<NodeAccess> access() {
        return access;
    }

    /**
     * {@return a copy with these access control settings}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withAccess(final NodeAccess value) {
        final NodeOperations next = copy();
        next.access = Optional.of(Arguments.notNull(value, "access"));
        return next;
    }

    /** {@return how long a process may pause without being declared dead; empty for the normal detection time} */
    public Optional<Duration> toleratedPause() {
        return toleratedPause;
    }

    /**
     * {@return a copy with this tolerated pause}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withToleratedPause(final Duration value) {
        final NodeOperations next = copy();
        next.toleratedPause = Optional.of(Arguments.notNull(value, "toleratedPause"));
        return next;
    }

    /** {@return how long a start waits for the first records of the members; zero if neither the start nor readiness waits} */
    public Duration awaitRecords() {
        return awaitRecords;
    }

    /**
     * {@return a copy with this timeout for the first records}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withAwaitRecords(final Duration value) {
        final NodeOperations next = copy();
        next.awaitRecords = Arguments.notNull(value, "awaitRecords");
        return next;
    }

    /**
     * {@return how long a small write may wait to share packets with those of other members}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    public Duration writeLinger() {
        return writeLinger;
    }

    /**
     * {@return a copy with this linger time}
     *
     * @throws InvalidValueException if it is not between zero and one second
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    public NodeOperations withWriteLinger(final Duration value) {
        Arguments.inRange(value, Duration.ZERO, MAX_WRITE_LINGER, "writeLinger");
        final NodeOperations next = copy();
        next.writeLinger = value;
        return next;
    }

    /** {@return the limits on events, direct messages and queries} */
    public MessageLimits messageLimits() {
        return messageLimits;
    }

    /**
     * {@return a copy with these message limits}
     *
     * @throws InvalidValueException if they are null
     */
    public NodeOperations withMessageLimits(final MessageLimits value) {
        final NodeOperations next = copy();
        next.messageLimits = Arguments.notNull(value, "messageLimits");
        return next;
    }

    /** {@return the bind address of the HTTP server; empty if there is no server} */
    public Optional<NodeAddress> http() {
        return http;
    }

    /**
     * {@return a copy with this HTTP bind address}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withHttp(final NodeAddress value) {
        final NodeOperations next = copy();
        next.http = Optional.of(Arguments.notNull(value, "http"));
        return next;
    }

    /** {@return the members that grant leases; may be empty} */
    public Set<NodeId> voters() {
        return voters;
    }

    /**
     * {@return a copy with these voters}
     *
     * @param value replaces the earlier voters; copied
     * @throws InvalidValueException if it or an element is null
     */
    public NodeOperations withVoters(final Set<NodeId> value) {
        final NodeOperations next = copy();
        next.voters = Collections.unmodifiableSet(new TreeSet<>(Arguments.copyOf(value, "voters")));
        return next;
    }

    /** {@return the lease duration; empty for the default} */
    public Optional<Duration> dutyTime() {
        return dutyTime;
    }

    /**
     * {@return a copy with this lease duration}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withDutyTime(final Duration value) {
        final NodeOperations next = copy();
        next.dutyTime = Optional.of(Arguments.notNull(value, "dutyTime"));
        return next;
    }

    /** {@return the maximum send rate during a backlog, in bytes a second; empty if the byte budget is the maximum} */
    public OptionalLong maxByteBudget() {
        return maxByteBudget;
    }

    /** {@return a copy with this maximum send rate, in bytes a second} */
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

    /** {@return a copy for a node on which no byte budget was set} */
    public NodeOperations withDefaultByteBudgets() {
        final NodeOperations next = withMaxByteBudget(DEFAULT_MAX_BYTE_BUDGET);
        next.hasDefaultByteBudgets = true;
        return next;
    }

    /**
     * {@return the cluster whose durable directory the node adopts, if any}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public Optional<String> formerClusterId() {
        return formerClusterId;
    }

    /**
     * {@return a copy with this former cluster id}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public NodeOperations withFormerClusterId(final String value) {
        final NodeOperations next = copy();
        next.formerClusterId = Optional.of(Arguments.notNull(value, "formerClusterId"));
        return next;
    }

    /** {@return the node's zone; empty if it is derived from the node id} */
    public String zone() {
        return zone;
    }

    /**
     * {@return a copy with this zone}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeOperations withZone(final String value) {
        final NodeOperations next = copy();
        next.zone = Arguments.notNull(value, "zone");
        return next;
    }

    /** {@return whether the node is a read-only observer} */
    public boolean isOnlooker() {
        return isOnlooker;
    }

    /** {@return a copy for a read-only observer, or for a member} */
    public NodeOperations withOnlooker(final boolean value) {
        final NodeOperations next = copy();
        next.isOnlooker = value;
        return next;
    }

    /**
     * {@return whether a node that binds to a wildcard may choose its advertised address without seeds}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public boolean mayStartAlone() {
        return mayStartAlone;
    }

    /**
     * {@return a copy that may start alone}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public NodeOperations withStartAlone() {
        final NodeOperations next = copy();
        next.mayStartAlone = true;
        return next;
    }

    /** {@return how the node's thread waits for work; empty if it blocks in {@link Transport#await}} */
    public Optional<IdleStrategy> idleStrategy() {
        return idleStrategy;
    }

    /**
     * {@return a copy with this idle strategy}
     *
     * @throws InvalidValueException if it is null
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
     * @throws InvalidValueException if it is null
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
                memberDomains,
                forgetFailedAfter,
                leaveAtShutdown,
                leaveAtClose,
                access,
                toleratedPause,
                awaitRecords,
                writeLinger,
                messageLimits,
                http,
                voters,
                dutyTime,
                maxByteBudget,
                hasDefaultByteBudgets,
                formerClusterId,
                zone,
                isOnlooker,
                mayStartAlone,
                idleStrategy,
                transportProvider);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof NodeOperations that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "seedSources=" + seedSources + " members=" + members + " forgetFailedAfter=" + forgetFailedAfter
                + " leaveAtShutdown=" + leaveAtShutdown + " leaveAtClose=" + leaveAtClose + " access=" + access
                + " toleratedPause=" + toleratedPause + " awaitRecords=" + awaitRecords
                + " "
                + messageLimits + " http=" + http + " voters=" + voters + " dutyTime=" + dutyTime
                + " maxByteBudget=" + maxByteBudget + " zone=" + zone + " onlooker=" + isOnlooker + " idleStrategy="
                + idleStrategy + " transportProvider=" + transportProvider + " memberDomains=" + memberDomains
                + " formerClusterId=" + formerClusterId + " mayStartAlone=" + mayStartAlone + " writeLinger="
                + writeLinger;
    }
}
