package io.gossip.services;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.GossipListener;
import io.gossip.Gossiper;
import io.gossip.Subscription;
import io.gossip.spi.ModuleListener;
import java.util.concurrent.CompletableFuture;

/** Runs a task once, when a stopping node has been started again. The node delivers its events serially. */
final class RestartListener implements GossipListener, ModuleListener {
    private final Gossiper node;
    private final Runnable task;
    private final Generation stoppedGeneration;
    /** The first event can arrive before {@code subscribe} has returned. */
    private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();

    private boolean hasRun;

    private RestartListener(final Gossiper node, final Runnable task) {
        this.node = node;
        this.task = task;
        this.stoppedGeneration = generation();
    }

    static void register(final Gossiper node, final Runnable task) {
        final RestartListener listener = new RestartListener(node, task);
        listener.subscription.complete(node.subscribe(listener));
    }

    private Generation generation() {
        final ClusterView view = node.view();
        return view.members().get(view.self()).incarnation().generation();
    }

    @Override
    public void onEvent(final GossipEvent event) {
        if (!hasRun && !generation().equals(stoppedGeneration)) {
            hasRun = true;
            task.run();
            final Object _ = subscription.thenAccept(Subscription::close);
        }
    }
}
