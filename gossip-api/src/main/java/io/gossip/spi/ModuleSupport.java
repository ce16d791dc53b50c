package io.gossip.spi;

import io.gossip.NodeHealth;
import io.gossip.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** What a running process needs of its node to build on it: a place for problems of its own, time, and a word before the good-bye. Any thread. */
public interface ModuleSupport {
    /** Of a node that supports no modules: it shows and calls nothing. */
    ModuleSupport NONE = new ModuleSupport() {};

    /**
     * Shows in {@link io.gossip.Gossiper#health}, after the node's own, what a module or the application has found wrong. It stands in every
     * phase, until it is replaced. It is also logged. It does not affect readiness; see {@link #delayReadiness}.
     *
     * @param source whose problems these are, for example {@code gossip.duties}: they replace what was reported under this name
     * @param problems the worst first; empty when all is well
     * @throws io.gossip.InvalidValueException when an argument or an element is null
     */
    default void reportProblems(final String source, final List<NodeHealth.Problem> problems) {
        Arguments.notNull(source, "source");
        Arguments.copyOf(problems, "problems");
    }

    /**
     * Keeps {@link NodeHealth#ready} false while a module is starting, so that a rolling restart waits for it.
     *
     * @param source the module, as in {@link #reportProblems}
     * @param reason shown in the summary of the node's health; empty to end the delay
     * @throws io.gossip.InvalidValueException when an argument is null
     */
    default void delayReadiness(final String source, final String reason) {
        Arguments.notNull(source, "source");
        Arguments.notNull(reason, "reason");
    }

    /**
     * For how long this machine has been suspended, as a laptop that is closed or a virtual machine that is saved. {@code
     * System.nanoTime} stands still meanwhile on Linux and macOS: the sum of both goes on, for whoever measures what others wait for. Where a
     * host pauses a virtual machine, its clocks may show nothing of it.
     *
     * @return nanoseconds since some moment, exact to hundredths of a second: only the difference of two calls means something
     */
    default long suspendedTimeNs() {
        return 0;
    }

    /**
     * Has something done before this node says good-bye, while it can still ask others: by {@link io.gossip.Gossiper#stop} with a time, and
     * by {@link io.gossip.GossiperBuilder#leaveAtShutdown}. Both wait for it for half of that time at the most.
     *
     * @param task called on a thread of its own, each time
     * @throws io.gossip.InvalidValueException when it is null
     */
    default void beforeLeaving(final Runnable task) {
        Arguments.notNull(task, "task");
    }

    /**
     * Keeps the node in the cluster during a JVM shutdown while a module still has to reach other members. This postpones the leave of {@link
     * io.gossip.GossiperBuilder#leaveAtShutdown}, but not the end of the JVM, so it helps only while another shutdown hook is running.
     *
     * @param condition polled after the wait for the tasks of {@link #beforeLeaving}; must not block, and must become false in bounded time
     * @throws io.gossip.InvalidValueException when it is null
     */
    default void postponeShutdownLeave(final BooleanSupplier condition) {
        Arguments.notNull(condition, "condition");
    }

    /**
     * Registers a task that runs once when the node is closed.
     *
     * @param task runs on the closing thread, and must not block or throw
     * @throws io.gossip.InvalidValueException when it is null
     */
    default void onClose(final Runnable task) {
        Arguments.notNull(task, "task");
    }

    /** {@return who confirms duties, see {@link io.gossip.GossiperBuilder#voters}; empty when nobody is named} */
    default Set<NodeId> voters() {
        return Set.of();
    }

    /** {@return whether this node is an {@linkplain io.gossip.GossiperBuilder#onlooker onlooker}: whatever it writes is refused} */
    default boolean isOnlooker() {
        return false;
    }

    /** {@return see {@link io.gossip.GossiperBuilder#dutyTime}; empty when it is not set} */
    default Optional<Duration> dutyTime() {
        return Optional.empty();
    }

    /** {@return see {@link io.gossip.GossiperBuilder#zone}; empty when it is not set} */
    default String zone() {
        return "";
    }

    /**
     * Returns whether this node has declared a member dead although the fault may be in its own network. A failure is confirmed if the
     * member's port refused connections, or if the member was silent while this node reached most of the cluster.
     *
     * @param member the id of any node
     * @return false if the member is up, has left or is unknown
     * @throws io.gossip.InvalidValueException if it is null
     */
    default boolean isFailureUnconfirmed(final NodeId member) {
        Arguments.notNull(member, "member");
        return false;
    }
}
