package io.gossip.example;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The example of docs/sharding.md: each member consumes its share of the orders. */
final class Orders implements Duty {
    private final Map<Integer, Consumer> consumers = new ConcurrentHashMap<>();
    private final Database database;

    Orders(final Gossiper node, final Database database) {
        this.database = database;
        final Duties duties = Duties.of(node, "shop-[0-2]"); // The voters, the same on all members.
        duties.offer("orders", 64, this); // This member takes its share of 64 shards.
    }

    @Override
    public void begin(final Term term) {
        consumers.put(term.part(), Consumer.start(term.part(), order -> database.save(order, term.number())));
    }

    @Override
    public void end(final Term term) {
        consumers.remove(term.part()).stop();
    }
}
