package io.gossip.duties;

import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.duties.vote.DutyTimes;
import io.gossip.spi.Arguments;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.ModuleSupport;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Who does what in a cluster: each part of a duty, and each lock, belongs to one member at a time. Members propose by gossip who should have
 * it, a majority of <i>voters</i> confirms it, and everybody sees it. No server is needed.
 *
 * <p>Voters are three or five members with names that stay, the same everywhere. One {@code Duties} for a node; any thread. It goes on over stops
 * and starts of its node. When that says good-bye, all work is ended first, so that others go on at once.
 */
public final class Duties implements AutoCloseable {
    private static final Duration DEFAULT_TIME = Duration.ofSeconds(3);
    private static final Duration MIN_TIME = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(365);
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final int MAX_VOTERS = 15;

    private final ModuleNode node;
    private final DutyAgent agent;
    private final Optional<NodeThread> thread;
    private final WaitingRoom room;
    private final Duration dutyTime;
    private final String prefix;

    /** Lets time pass for whoever waits. */
    private interface WaitingRoom {
        void wait(Future<?> until, Duration limit) throws InterruptedException, ExecutionException, TimeoutException;
    }

    private Duties(
            final ModuleNode node,
            final DutyAgent agent,
            final Optional<NodeThread> thread,
            final WaitingRoom room,
            final Duration dutyTime,
            final String prefix) {
        this.node = node;
        this.agent = agent;
        this.thread = thread;
        this.room = room;
        this.dutyTime = dutyTime;
        this.prefix = prefix;
    }

    /**
     * Takes part in duties. The duty time, 3 s unless it is set, is that of {@link io.gossip.GossiperBuilder#dutyTime}.
     *
     * @param node may be started before or after this
     * @param voters who confirms: ids of members, {@code shop-[0-2]} stands for three. Without any, those of {@link
     *     io.gossip.GossiperBuilder#voters}
     * @return to be closed before the node is
     * @throws InvalidValueException when an argument is null, there is no voter or more than 15, or a name is none
     * @throws LifecycleException when the node is closed, or has duties already
     */
    public static Duties of(final Gossiper node, final String... voters) {
        final ModuleSupport support = Arguments.notNull(node, "node").moduleSupport();
        final Set<NodeId> named =
                Arguments.notNull(voters, "voters").length == 0 ? support.voters() : NodeId.named(voters);
        final Duration dutyTime = support.dutyTime().orElse(DEFAULT_TIME);
        if (support instanceof ModuleNode virtual) {
            return open(virtual, Optional.empty(), (until, limit) -> await(node, until, limit), dutyTime, named);
        }
        final NodeThread thread = new NodeThread(node);
        boolean isOpen = false;
        try {
            final Duties duties = open(
                    thread,
                    Optional.of(thread),
                    (until, limit) -> until.get(limit.toNanos(), TimeUnit.NANOSECONDS),
                    dutyTime,
                    named);
            support.beforeLeaving(duties::leave);
            isOpen = true;
            return duties;
        } finally {
            if (!isOpen) {
                thread.close();
            }
        }
    }

    /** In virtual time, which the node lets pass. */
    private static void await(final Gossiper node, final Future<?> until, final Duration limit)
            throws InterruptedException, ExecutionException, TimeoutException {
        node.await(seen -> until.isDone(), limit);
        until.get(0, TimeUnit.NANOSECONDS);
    }

    /**
     * The same for a module that stands on a node itself. Nothing here waits then: ask by {@link #takeLater}.
     *
     * @param node which runs; in its next life it needs another {@code Duties}
     * @param dutyTime 1 s to 10 minutes
     * @param voters who confirms
     * @throws InvalidValueException when an argument is null or out of range, there is no voter or more than 15, or a name is none
     */
    public static Duties of(final ModuleNode node, final Duration dutyTime, final String... voters) {
        Arguments.inRange(dutyTime, MIN_TIME, DutyTimes.LONGEST, "dutyTime");
        final WaitingRoom none = (until, limit) -> {
            throw new LifecycleException("whoever calls this lets time pass, and cannot wait: ask by takeLater");
        };
        return open(Arguments.notNull(node, "node"), Optional.empty(), none, dutyTime, NodeId.named(voters));
    }

    private static Duties open(
            final ModuleNode node,
            final Optional<NodeThread> thread,
            final WaitingRoom room,
            final Duration dutyTime,
            final Set<NodeId> voters) {
        if (voters.isEmpty()) {
            throw new InvalidValueException(
                    "nobody confirms duties: name three members here, by voters(…) or by GOSSIP_VOTERS, voters=[]");
        }
        Arguments.inRange(voters.size(), 1, MAX_VOTERS, "voters");
        if (node.isOnlooker() && voters.contains(node.store().nodeId())) {
            throw new InvalidValueException("an onlooker confirms no duties: name members as voters, nodeId="
                    + node.store().nodeId() + " voters=" + voters);
        }
        final DutyAgent agent = new DutyAgent(node, List.copyOf(voters), dutyTime);
        agent.start();
        return new Duties(node, agent, thread, room, dutyTime, "");
    }

    /**
     * The same duties for one of several applications of a cluster, whose names may be the same as those of others.
     *
     * @param name stands before each name that others see, with a slash
     * @return these with that name; closing either closes both
     * @throws InvalidValueException when it is null, empty or has a slash
     */
    public Duties application(final String name) {
        if (Arguments.notNull(name, "application").isEmpty() || name.indexOf('/') >= 0) {
            throw new InvalidValueException("must not be empty or have a slash, application='" + name + "'");
        }
        return new Duties(node, agent, thread, room, dutyTime, new DutyPart(name, 0).duty() + '/');
    }

    private DutyPart part(final String duty, final int number) {
        return new DutyPart(prefix + Arguments.notNull(duty, "duty"), number);
    }

    /**
     * Takes part in a duty that one member has at a time.
     *
     * @param name the same everywhere, at most 200 characters with the application's
     * @param duty told when this member has it, and when no more
     * @throws InvalidValueException when an argument is null or the name none
     * @throws LifecycleException when closed, or on an {@linkplain io.gossip.GossiperBuilder#onlooker onlooker}
     */
    public void offer(final String name, final Duty duty) {
        offer(name, 1, duty);
    }

    /**
     * Takes a share of a duty of several parts: nobody has more than that, rounded up. Who has a part keeps it while others come.
     *
     * @param name the same everywhere
     * @param parts how many there are, 1 to 10,000
     * @param duty told of each part
     * @throws InvalidValueException when an argument is null or out of range
     * @throws LifecycleException when closed, or on an {@linkplain io.gossip.GossiperBuilder#onlooker onlooker}
     */
    public void offer(final String name, final int parts, final Duty duty) {
        requireMember();
        agent.offer(part(name, 0).duty(), name, DutyRecord.checkedParts(parts), Arguments.notNull(duty, "duty"));
    }

    /**
     * Takes part in a duty no more. What this member has of it is ended, and others go on.
     *
     * @throws InvalidValueException when the name is none
     * @throws LifecycleException when closed
     */
    public void withdraw(final String name) {
        agent.withdraw(part(name, 0).duty());
    }

    /** {@return who has a duty of one part, or a lock that is held for a second or more, as far as this node knows; empty for nobody} */
    public Optional<NodeId> holder(final String name) {
        return holder(name, 0);
    }

    /** {@return who has that part, as far as this node knows; empty for nobody} */
    public Optional<NodeId> holder(final String name, final int part) {
        return DutyTable.holder(node.store(), part(name, part));
    }

    /**
     * Takes a lock, if it is free. A lock and a duty of one name exclude each other.
     *
     * @param name the same everywhere
     * @param atMost how long it lasts unless it is given back, 1 ms to 365 days. It ends sooner when this member loses sight of most voters
     * @return the lock; empty when somebody has it, this process included, or no majority of voters answers: {@code health()} tells
     * @throws InvalidValueException when an argument is null or out of range
     * @throws LifecycleException when closed, or on an {@linkplain io.gossip.GossiperBuilder#onlooker onlooker}
     * @throws GossipException when this thread is interrupted; the lock is given back then
     */
    public Optional<DutyLock> tryTake(final String name, final Duration atMost) {
        return tryTake(name, atMost, Duration.ZERO);
    }

    /**
     * The same for a lock that nobody gets again for a while, even if this process gives it back or dies: so what several processes begin at
     * about the same time is done once. Costs one more question.
     *
     * @param atLeast for how long, 0 to {@code atMost}
     */
    public Optional<DutyLock> tryTake(final String name, final Duration atMost, final Duration atLeast) {
        final CompletableFuture<Optional<DutyLock>> taken = takeLater(name, atMost, atLeast);
        try {
            room.wait(taken, dutyTime.multipliedBy(2).plus(GRACE));
            return taken.join();
        } catch (final LifecycleException e) {
            giveBackLater(taken);
            throw e;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            giveBackLater(taken);
            throw new GossipException("interrupted while waiting for voters, duty=" + name, e);
        } catch (final TimeoutException e) {
            giveBackLater(taken);
            return Optional.empty();
        } catch (final ExecutionException e) {
            throw new GossipException("lock not taken, duty=" + name + " cause=" + e.getCause(), e);
        }
    }

    /** The same without waiting. What hangs on the future must not wait for anything: it runs where duties are kept. */
    public CompletableFuture<Optional<DutyLock>> takeLater(
            final String name, final Duration atMost, final Duration atLeast) {
        Arguments.inRange(atMost, Duration.ofMillis(1), LONGEST, "atMost");
        Arguments.inRange(atLeast, Duration.ZERO, atMost, "atLeast");
        requireMember();
        return agent.lock(part(name, 0), name, atMost, atLeast);
    }

    /** Others could not see what an onlooker has. */
    private void requireMember() {
        if (node.isOnlooker()) {
            throw new LifecycleException(
                    "an onlooker sees who has which duty, and takes none: let a member do it, nodeId="
                            + node.store().nodeId());
        }
    }

    /** Nobody waits for it any more. */
    private static void giveBackLater(final CompletableFuture<Optional<DutyLock>> taken) {
        final Object unused = taken.whenComplete((lock, failure) -> {
            if (lock != null && lock.isPresent()) {
                lock.get().close();
            }
        });
    }

    /** Ends all work and waits for it, for the duty time at the most. */
    private void leave() {
        try {
            room.wait(agent.leave(), dutyTime);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException | TimeoutException | LifecycleException e) {
            // It is closed, or the user's code does not come back: then others wait until its time is over.
        }
    }

    /** Ends all work, waits for that for the duty time at the most, and takes part no more. Idempotent. */
    @Override
    public void close() {
        if (thread.isPresent()) {
            leave();
            agent.close();
            thread.get().close();
        } else {
            final Object unused = agent.leave().whenComplete((done, failure) -> agent.close());
        }
    }
}
