package io.gossip.core.messenger;

import io.gossip.NodeId;
import io.gossip.core.messenger.event.TopicDispatcher;
import io.gossip.core.messenger.unicast.UnicastMessenger;
import io.gossip.core.view.Snapshots;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells the unicast messenger which members it can address, and passes their direct messages to the subscribers. Thread-safe.
 *
 * @param snapshots the published membership
 * @param events holds the subscriptions
 */
public record MemberDirectory(Snapshots snapshots, TopicDispatcher events) implements UnicastMessenger.Members {
    @Override
    public boolean isShown(final NodeId node) {
        return snapshots.isShown(node, snapshots.declaration());
    }

    @Override
    public List<NodeId> present() {
        final List<NodeId> present = new ArrayList<>();
        snapshots.forEachStatus((node, status) -> {
            if (status.countsAsUp()) {
                present.add(node);
            }
        });
        present.remove(events.self());
        return present;
    }

    @Override
    public boolean areListenersKeepingUp() {
        return events.areListenersKeepingUp();
    }

    @Override
    public void onDirectMessage(final NodeId from, final byte[] topic, final byte[] value) {
        if (isShown(from)) {
            events.onDirectMessage(from, topic, value);
        }
    }
}
