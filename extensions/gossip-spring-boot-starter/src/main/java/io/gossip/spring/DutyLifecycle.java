package io.gossip.spring;

import io.gossip.duties.Duties;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.TaskScheduler;

/**
 * Keeps the node running until the application has stopped its shards and released its locks.
 *
 * <p>A scheduler that is set to await termination lets its jobs run through all lifecycle phases, and waits for them only when the bean is
 * destroyed. The node has stopped by then, and could neither renew nor release a job's lock. If a job outlasts the hand-over timeout, the
 * schedulers are therefore destroyed here, ahead of the node.
 */
final class DutyLifecycle implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {
    /** Stops after the schedulers and the web server, and just before {@link GossipLifecycle}. */
    private static final int PHASE = 1;

    private final ConfigurableApplicationContext context;
    private volatile boolean isRunning;
    private volatile boolean isClosing;

    DutyLifecycle(final ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void start() {
        isRunning = true;
    }

    @Override
    public void onApplicationEvent(final ContextClosedEvent event) {
        // The events of child contexts arrive here too.
        if (context.equals(event.getApplicationContext())) {
            isClosing = true;
        }
    }

    @Override
    public void stop() {
        isRunning = false;
        final boolean isIdle = existing(Duties.class).stream().allMatch(Duties::handOver);
        if (!isIdle && isClosing) {
            existing(TaskScheduler.class).forEach(DutyLifecycle::destroy);
        }
    }

    boolean isVoterStarting() {
        return isRunning && existing(Duties.class).stream().anyMatch(Duties::isVoterStarting);
    }

    /** Returns the beans of a type without creating lazy ones. */
    private <T> List<T> existing(final Class<T> type) {
        return Stream.of(context.getBeanNamesForType(type, false, false))
                .filter(context.getBeanFactory()::containsSingleton)
                .map(name -> context.getBean(name, type))
                .toList();
    }

    /** Spring's schedulers tolerate the second call that the context makes later. */
    private static void destroy(final TaskScheduler scheduler) {
        try {
            if (scheduler instanceof DisposableBean bean) {
                bean.destroy();
            } else if (scheduler instanceof AutoCloseable closeable) {
                closeable.close();
            }
        } catch (final Exception e) {
            System.getLogger("io.gossip").log(Level.WARNING, "scheduler could not be stopped before the node", e);
        }
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
