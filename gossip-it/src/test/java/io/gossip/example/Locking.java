package io.gossip.example;

import io.gossip.Gossiper;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import java.time.Duration;

public final class Locking {
    public static void main(final String[] args) throws InterruptedException {
        try (Gossiper a = Gossiper.node("a").bind("127.0.0.1:0").build();
                Gossiper b = Gossiper.node("b").bind("127.0.0.1:0").build();
                Duties dutiesOfA = Duties.of(a, "a");
                Duties dutiesOfB = Duties.of(b, "a")) {
            a.start();
            b.start(a.address());
            final DistributedLock onA = dutiesOfA.lock("cleanup", Duration.ofMinutes(5));
            final DistributedLock onB = dutiesOfB.lock("cleanup", Duration.ofMinutes(5));

            final LockAttempt attempt = onA.tryAcquire(Duration.ofSeconds(30));
            try (FencedLock lock = attempt.lock().orElseThrow()) {
                lock.onLost(() -> System.out.println("a must stop"));
                System.out.println("a: " + attempt.outcome());
                System.out.println("b: " + onB.tryAcquire(Duration.ofSeconds(2)).outcome());
            }

            final LockAttempt next = onB.tryAcquire(Duration.ofSeconds(30));
            System.out.println("b: " + next.outcome());
            next.lock().ifPresent(FencedLock::close);
        }
    }
}
