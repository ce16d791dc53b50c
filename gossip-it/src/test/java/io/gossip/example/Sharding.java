package io.gossip.example;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

public final class Sharding implements Duty {
    private final Set<Integer> shards = ConcurrentHashMap.newKeySet();

    @Override
    public void begin(final Term term) {
        shards.add(term.part()); // Start the shard's work here.
    }

    @Override
    public void end(final Term term) {
        shards.remove(term.part()); // Return only when the work has stopped.
    }

    public static void main(final String[] args) {
        final Sharding onA = new Sharding();
        final Sharding onB = new Sharding();
        try (Gossiper a = Gossiper.node("a").bind("127.0.0.1:0").build();
                Gossiper b = Gossiper.node("b").bind("127.0.0.1:0").build();
                Duties dutiesOfA = Duties.of(a, "a");
                Duties dutiesOfB = Duties.of(b, "a")) {
            a.start();
            b.start(a.address());
            dutiesOfA.offer("orders", 8, onA);
            dutiesOfB.offer("orders", 8, onB);

            a.await(store -> onA.shards.size() == 4 && onB.shards.size() == 4, Duration.ofSeconds(30));
            System.out.println("a has " + onA.shards.size() + " shards, b has " + onB.shards.size());
        }
    }
}
