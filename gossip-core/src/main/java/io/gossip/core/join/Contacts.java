package io.gossip.core.join;

import io.gossip.NodeAddress;
import io.gossip.core.join.Contact.Ground;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.task.TimedTask;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Schedules join attempts to seeds, declared members and learnt addresses. A contact stays while it has at least one {@code Ground}.
 * Each address of a host name with several addresses is a separate contact. Protocol thread only.
 */
final class Contacts {
    private final LocalIdentity self;
    private final int max;
    private final long firstBackoffNs;
    private final Map<NodeAddress, Contact> all = new LinkedHashMap<>();
    // Ordered by the next attempt. After a partition there is a contact per member, too many to scan each time.
    private final PriorityQueue<Contact> queue = new PriorityQueue<>();

    private int nextNumber;

    /**
     * Creates an empty table.
     *
     * @param self identifies this node's address, which is never added
     * @param max the capacity; seeds and declared members count against it, but are never refused or evicted
     * @param firstBackoffNs the delay after the first attempt
     */
    Contacts(final LocalIdentity self, final int max, final long firstBackoffNs) {
        this.self = self;
        this.max = max;
        this.firstBackoffNs = firstBackoffNs;
    }

    Contact findOrNull(final NodeAddress address) {
        return all.get(address);
    }

    /** Returns all contacts, the one known for longest first. */
    Collection<Contact> all() {
        return all.values();
    }

    /** Returns the number of contacts that were learnt rather than configured. */
    int learntCount() {
        int count = 0;
        for (final Contact contact : all.values()) {
            count += contact.isOnlyLearnt() ? 1 : 0;
        }
        return count;
    }

    /** Returns the number of learnt contacts that were lost at or after the given time. */
    int lostSinceCount(final long sinceNs) {
        int count = 0;
        for (final Contact contact : all.values()) {
            count += contact.isOnlyLearnt() && contact.lostNs - sinceNs >= 0 ? 1 : 0;
        }
        return count;
    }

    /** Dequeues a contact that is due, or returns null. The caller must queue it again. */
    Contact takeDueOrNull(final long nowNs) {
        return deadlineNs() <= nowNs ? queue.poll() : null;
    }

    /** Queues a dequeued contact for its next attempt. */
    void giveTurn(final Contact contact) {
        queue.add(contact);
    }

    long deadlineNs() {
        return queue.isEmpty() ? TimedTask.NEVER : queue.peek().nextNs;
    }

    void schedule(final Contact contact, final long nextNs) {
        queue.remove(contact);
        contact.nextNs = nextNs;
        queue.add(contact);
    }

    /** Adds a reason to contact an address. A new contact is first tried at {@code firstNs}. */
    void add(final NodeAddress address, final Ground ground, final long firstNs) {
        if (address.equals(self.address()) || address.port() == 0) {
            return;
        }
        final Contact known = all.get(address);
        if (known != null) {
            final boolean wasOnlyLearnt = known.isOnlyLearnt();
            known.add(ground);
            if (wasOnlyLearnt && !known.isOnlyLearnt()) {
                // An explicit join must not report the result of an earlier background attempt.
                known.refusal = null;
                retry(known, firstNs);
            }
        } else if (all.size() < max || tryDropOldest() || ground.isAskedFor()) {
            final Contact contact = new Contact(address, ground, nextNumber++, firstBackoffNs, firstNs);
            all.put(address, contact);
            queue.add(contact);
        }
    }

    /** Evicts the oldest learnt contact and returns whether there was one. */
    private boolean tryDropOldest() {
        final Optional<Contact> oldest =
                all.values().stream().filter(Contact::isOnlyLearnt).findFirst();
        oldest.ifPresent(this::remove);
        return oldest.isPresent();
    }

    /** Removes a reason to contact an address, and the contact with its last reason. */
    void drop(final NodeAddress address, final Ground ground) {
        final Contact contact = all.get(address);
        if (contact != null && contact.drop(ground)) {
            remove(contact);
        }
    }

    private void remove(final Contact contact) {
        all.remove(contact.address);
        queue.remove(contact);
        lead(contact, List.of(), contact.nextNs);
    }

    /**
     * Updates the addresses to which a host name resolves.
     *
     * @param addresses the addresses, or none if there is only one, for which the name itself is used
     * @param nowNs when new addresses are first tried
     */
    void lead(final Contact name, final List<NodeAddress> addresses, final long nowNs) {
        final List<NodeAddress> before = name.behind;
        name.behind = addresses;
        for (final NodeAddress address : addresses) {
            if (!before.contains(address) || !all.containsKey(address)) {
                add(address, Ground.NAMED, nowNs);
            }
        }
        for (final NodeAddress address : before) {
            if (all.values().stream().noneMatch(other -> other.behind.contains(address))) {
                drop(address, Ground.NAMED);
            }
        }
    }

    /** Resets the backoff of a contact whose member has failed or left, and brings its next attempt forward to {@code firstNs}. */
    void onVacated(final Contact contact, final long nowNs, final long firstNs) {
        contact.wasVacated = true;
        contact.backoffNs = firstBackoffNs;
        contact.lostNs = nowNs;
        schedule(contact, Math.min(contact.nextNs, firstNs));
    }

    /** Does the same for the seeds at which the member has answered without advertising them, such as its host name. */
    void onAliasesVacated(final long memberHash, final long nowNs, final long firstNs) {
        for (final Contact contact : all.values()) {
            if (contact.answeredBy == memberHash && contact.takenBy != memberHash && !contact.isOnlyLearnt()) {
                onVacated(contact, nowNs, firstNs);
            }
        }
    }

    /** Resets the backoff and the replies of a queued contact. */
    void retry(final Contact contact, final long firstNs) {
        queue.remove(contact);
        restart(contact, firstNs);
        queue.add(contact);
    }

    /** Resets the backoff and the replies of all contacts. */
    void restart(final long nowNs) {
        queue.clear();
        for (final Contact contact : all.values()) {
            restart(contact, nowNs);
            queue.add(contact);
        }
    }

    private void restart(final Contact contact, final long firstNs) {
        contact.answeredBy = 0;
        contact.ownAnswers = 0;
        contact.isAnswering = false;
        contact.backoffNs = firstBackoffNs;
        contact.nextNs = firstNs;
        contact.lostNs = firstNs;
    }
}
