package io.gossip.spring;

import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the nodes when all beans are there, before the web server takes requests, and has them say good-bye after the web server has
 * shut down. In between their events are the application's.
 */
final class GossipLifecycle implements SmartLifecycle {
    /** Web servers are far above: started later, stopped earlier. */
    private static final int PHASE = 0;

    private final Collection<Gossiper> nodes;
    private final ApplicationEventPublisher events;
    private final Duration timeToLeave;
    private volatile List<Running> running = List.of();

    private record Running(Gossiper node, Subscription subscription) {}

    GossipLifecycle(
            final Collection<Gossiper> nodes, final ApplicationEventPublisher events, final Duration timeToLeave) {
        this.nodes = nodes;
        this.events = events;
        this.timeToLeave = timeToLeave;
    }

    @Override
    public void start() {
        final List<Running> started = new ArrayList<>();
        try {
            for (final Gossiper node : nodes) {
                started.add(start(node));
            }
        } catch (final RuntimeException e) {
            started.forEach(this::stop);
            throw e;
        }
        running = started;
    }

    /** Subscribes here and not before: while beans are made, nobody hears events. Their source tells nodes apart. */
    private Running start(final Gossiper node) {
        final Subscription begun =
                node.subscribe(event -> events.publishEvent(new PayloadApplicationEvent<>(node, event)));
        try {
            node.start();
        } catch (final RuntimeException e) {
            begun.close();
            throw e;
        }
        return new Running(node, begun);
    }

    @Override
    public void stop() {
        final List<Running> ended = running;
        running = List.of();
        ended.forEach(this::stop);
    }

    private void stop(final Running ended) {
        try {
            ended.node().stop(timeToLeave);
        } catch (final LifecycleException e) {
            // The application has stopped it itself.
        }
        ended.subscription().close();
    }

    @Override
    public boolean isRunning() {
        return !running.isEmpty();
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
