package io.gossip.example;

import io.gossip.Gossiper;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.Topic;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Publishes more events than a node has slots, and receives all of them on another node. */
public final class Burst {
    private static final Topic<String> ORDERS = Topic.utf8("orders");

    public static void main(final String[] arguments) throws InterruptedException {
        try (Gossiper a = Gossiper.node("a").build();
                Gossiper b = Gossiper.node("b").build()) {
            final CountDownLatch outstanding = new CountDownLatch(1_000);
            b.messenger().subscribe(ORDERS, new MessageListener<>() {
                @Override
                public void onMessage(final Message<String> message) {
                    outstanding.countDown();
                }

                @Override
                public void onMissed(final NodeId publisher, final long atMost) {
                    System.out.println("missed events of " + publisher); // Reload your state here.
                }
            });
            a.start();
            b.start(a.address());

            // A member is sure to receive only the events that are published after the publisher has seen it UP.
            a.await(store -> a.nodes().contains(b.address()), Duration.ofSeconds(10));
            for (int i = 0; i < 1_000; i++) {
                a.publishBlocking(ORDERS, "order " + i, Duration.ofSeconds(10));
            }
            System.out.println("received all: " + outstanding.await(10, TimeUnit.SECONDS)); // received all: true
        }
    }
}
