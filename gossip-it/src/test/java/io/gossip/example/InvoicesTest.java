package io.gossip.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.services.Services;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls an HTTP service by its name while all of its instances are restarted in turn. */
@Timeout(120)
class InvoicesTest {
    private static final int CALLERS = 4;

    private static Gossiper started(final String id, final Gossiper seed) {
        final Gossiper node = Gossiper.node(id)
                .transport("udp")
                .bind("127.0.0.1:0")
                .leaveAtClose(Duration.ofSeconds(2))
                .build();
        if (seed == null) {
            node.start();
        } else {
            node.start(seed.address());
        }
        return node;
    }

    @Test
    @Tag("long")
    void shouldLoseNoRequestWhenAllAreRestartedInTurn() throws Exception {
        final AtomicBoolean isOver = new AtomicBoolean();
        final Map<String, Integer> answers = new ConcurrentHashMap<>();
        final ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
        final List<Future<?>> calls = new ArrayList<>();
        final Deque<InvoiceServer> instances = new ArrayDeque<>();
        try (Gossiper node = started("orders", null)) {
            for (int i = 0; i < 2; i++) {
                instances.add(new InvoiceServer(started("billing-" + i, node)));
            }
            final Invoices invoices = new Invoices(node);
            assertTrue(node.await(store -> store.view().up().size() == 3, Duration.ofSeconds(30)));
            for (int i = 0; i < CALLERS; i++) {
                calls.add(callers.submit(() -> ask(invoices, isOver, answers)));
            }
            for (int i = 2; i < 4; i++) {
                awaitAnswers(answers, i, calls);
                instances.remove().close();
                instances.add(new InvoiceServer(started("billing-" + i, node)));
            }
            awaitAnswers(answers, 4, calls);
            isOver.set(true);
            for (final Future<?> call : calls) {
                call.get();
            }
        } finally {
            isOver.set(true);
            callers.shutdown();
            instances.forEach(InvoiceServer::close);
        }
    }

    /** Its good-bye comes after word that it takes no more requests, though it never said so itself. */
    @Test
    void shouldNotAskWhoHasSaidGoodBye() {
        try (Gossiper node = started("orders", null)) {
            final Services services = Services.of(node);
            try (Gossiper billing = started("billing", node)) {
                Services.of(billing).offer("billing", 80);
                assertTrue(node.await(store -> services.choose("billing").isPresent(), Duration.ofSeconds(30)));
            }
            assertTrue(node.await(store -> store.view().up().size() == 1, Duration.ofSeconds(30)));
            assertEquals(List.of(), services.instances("billing"), "not even now that nobody else is there");
        }
    }

    private static void awaitAnswers(
            final Map<String, Integer> answers, final int instances, final List<Future<?>> calls)
            throws InterruptedException {
        while (answers.size() < instances && calls.stream().noneMatch(Future::isDone)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private static Void ask(final Invoices invoices, final AtomicBoolean isOver, final Map<String, Integer> answers)
            throws IOException, InterruptedException {
        while (!isOver.get()) {
            answers.merge(invoices.get("7"), 1, Integer::sum);
        }
        return null;
    }
}
