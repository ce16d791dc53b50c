package io.gossip.store;

import java.lang.ref.PhantomReference;
import java.lang.ref.ReferenceQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the wide {@link CellPages} of all stores together. The first page of a table is free, so a store with a few short strings
 * does not depend on the others. A store need not be closed: writers under their lock refund the pages of tables that the garbage
 * collector has taken, which needs no thread. Thread-safe.
 */
final class SharedPageBudget {
    /** A quarter of the heap, which is the {@link CellBudget} of four stores. */
    static final SharedPageBudget OF_JVM =
            new SharedPageBudget(Runtime.getRuntime().maxMemory() / 4);

    private final AtomicLong pagesLeft;
    private final ReferenceQueue<CellPages> collected = new ReferenceQueue<>();
    // A reference is enqueued only if it is reachable itself.
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();

    private SharedPageBudget(final long maxHeap) {
        pagesLeft = new AtomicLong(maxHeap / CellBudget.BYTES_PER_WIDE_CELL / CellPages.CELLS_PER_PAGE);
    }

    static SharedPageBudget unlimited() {
        return new SharedPageBudget(Long.MAX_VALUE);
    }

    /** Opens the account of a table's pages. Not lock-free. */
    Account open(final CellPages pages) {
        refundCollected();
        final Account account = new Account(pages);
        accounts.add(account);
        return account;
    }

    /** Refunds the pages of tables that were collected. Not lock-free. */
    void refundCollected() {
        while (collected.poll() instanceof Account account) {
            account.refund();
            accounts.remove(account);
        }
    }

    /** The wide pages of one table. Lock-free. Threads that race for the last page may each get one. */
    final class Account extends PhantomReference<CellPages> {
        private final AtomicInteger pages = new AtomicInteger();

        private Account(final CellPages owner) {
            super(owner, collected);
        }

        boolean hasPagesLeft() {
            return pages.get() == 0 || pagesLeft.get() > 0;
        }

        void chargePage() {
            if (pages.getAndIncrement() > 0) {
                pagesLeft.decrementAndGet();
            }
        }

        boolean isCharged() {
            return pages.get() > 1;
        }

        /** Refunds a table that is no longer used. What a stalled writer charges afterwards is refunded on collection. */
        void refund() {
            pagesLeft.addAndGet(Math.max(0, pages.getAndSet(0) - 1));
        }
    }
}
