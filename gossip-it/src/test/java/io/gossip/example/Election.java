package io.gossip.example;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.LeaderElection;
import io.gossip.duties.LeadershipListener;
import java.time.Duration;

public final class Election {
    public static void main(final String[] args) throws InterruptedException {
        try (Gossiper a = Gossiper.node("a").bind("127.0.0.1:0").build();
                Gossiper b = Gossiper.node("b").bind("127.0.0.1:0").build();
                Duties dutiesOfA = Duties.of(a, "a");
                Duties dutiesOfB = Duties.of(b, "a")) {
            a.start();
            b.start(a.address());

            final LeaderElection first = dutiesOfA.election("report", new Reporter("a"));
            first.awaitLeadership(Duration.ofSeconds(30));

            final LeaderElection second = dutiesOfB.election("report", new Reporter("b"));
            first.close();
            second.awaitLeadership(Duration.ofSeconds(30));
        }
    }

    private record Reporter(String member) implements LeadershipListener {
        @Override
        public void onElected(final long fencingToken) {
            System.out.println(member + " leads");
        }

        @Override
        public void onRevoked() {
            System.out.println(member + " stops leading");
        }
    }
}
