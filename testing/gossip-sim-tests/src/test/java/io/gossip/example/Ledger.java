package io.gossip.example;

import java.util.ArrayList;
import java.util.List;

/** What the lead protects: it takes writes of the latest term that it has seen, and of later ones. */
final class Ledger {
    private final List<String> entries = new ArrayList<>();
    private long latest;

    synchronized boolean write(final long term, final String entry) {
        if (term < latest) {
            return false;
        }
        latest = term;
        return entries.add(entry);
    }

    synchronized List<String> entries() {
        return List.copyOf(entries);
    }
}
