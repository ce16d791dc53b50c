package io.gossip.spring;

import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.StoreKey;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
public class ClusterLog {
    public ClusterLog(final Gossiper node) {
        node.updateSelf(StoreKey.utf8("role"), "shop");
    }

    @EventListener
    public void on(final GossipEvent.MemberJoined event) {
        System.out.println(event);
    }
}
