package io.gossip.core.join;

import io.gossip.ContactState;
import io.gossip.NodeAddress;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.spi.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Derives the {@link ContactState} of a seed or other contact address from join replies and the member table. Protocol thread only. */
final class ContactStates {
    private final Contacts contacts;
    private final LocalIdentity self;
    private final MemberTable table;

    ContactStates(final Contacts contacts, final LocalIdentity self, final MemberTable table) {
        this.contacts = contacts;
        this.self = self;
        this.table = table;
    }

    /** Returns whether the contact needs no further join attempts. */
    boolean isSatisfied(final Contact contact) {
        return isAnswered(contact) || areAllFound(contact.behind);
    }

    /** Returns whether a present member has replied from the address or advertises it. */
    private boolean isAnswered(final Contact contact) {
        return table.findPresent(contact.answeredBy) != null || isTaken(contact);
    }

    /** Returns whether every resolved address belongs to a member or to this node. */
    private boolean areAllFound(final List<NodeAddress> behind) {
        for (final NodeAddress address : behind) {
            final ContactState state = of(address);
            if (state != ContactState.CONTACTED && state != ContactState.SELF) {
                return false;
            }
        }
        return !behind.isEmpty();
    }

    /** Returns whether a present member advertises the address. */
    boolean isTaken(final Contact contact) {
        if (!contact.isSought) {
            seekMembers();
        }
        final Member there = table.findPresent(contact.takenBy);
        return there != null && there.address().equals(contact.address);
    }

    /** Matches all new contacts against the members in one pass, because a partition creates a contact per member. */
    private void seekMembers() {
        final Map<NodeAddress, Member> present = new HashMap<>();
        for (final Member peer : table.peers()) {
            present.put(peer.address(), peer);
        }
        for (final Contact contact : contacts.all()) {
            if (!contact.isSought) {
                final Member found = present.get(contact.address);
                contact.isSought = true;
                contact.takenBy = found == null ? 0 : found.hash();
            }
        }
    }

    /** Returns whether a join request is unanswered, and only other members say that a member is at the address. */
    boolean isHearsay(final NodeAddress address) {
        final Contact contact = contacts.findOrNull(address);
        return contact != null
                && contact.attempt != Joiner.NO_ATTEMPT
                && table.findPresent(contact.answeredBy) == null
                && isTaken(contact)
                && !table.findPresent(contact.takenBy).isSchemaKnown();
    }

    /** Returns the state of an address. */
    ContactState of(final NodeAddress address) {
        final Contact contact = contacts.findOrNull(address);
        if (address.equals(self.address())) {
            return ContactState.SELF;
        }
        if (contact == null) {
            return ContactState.WAITING;
        }
        if (isAnswered(contact)) {
            return ContactState.CONTACTED;
        }
        if (!contact.behind.isEmpty()) {
            return best(contact.behind);
        }
        if (contact.answeredBy == self.hash()) {
            return ContactState.SELF;
        }
        return contact.refusal != null
                ? contact.refusal
                : contact.sendCode == Transport.UNREACHABLE ? ContactState.UNREACHABLE : ContactState.WAITING;
    }

    /** Combines the states of a name's addresses. One member is a success, and a refusal counts only if no address is pending. */
    private ContactState best(final List<NodeAddress> behind) {
        ContactState best = ContactState.SELF;
        for (final NodeAddress address : behind) {
            final ContactState state = of(address);
            if (rank(state) < rank(best)) {
                best = state;
            }
        }
        return best;
    }

    private static int rank(final ContactState state) {
        return switch (state) {
            case CONTACTED -> 0;
            case WAITING -> 1;
            case UNREACHABLE -> 2;
            case OTHER_CLUSTER, OTHER_VERSION, FULL -> 3;
            case SELF -> 4;
        };
    }

    /** Returns the state for a refusal, or null if the verdict is no reason to give up. */
    static ContactState refusalOrNull(final JoinVerdict verdict) {
        return switch (verdict) {
            case OTHER_CLUSTER -> ContactState.OTHER_CLUSTER;
            case OTHER_VERSION -> ContactState.OTHER_VERSION;
            case FULL -> ContactState.FULL;
            // Keep trying after NOT_REACHED, so that the join succeeds once the address works.
            case ACCEPTED, OUTBID, NOT_REACHED -> null;
        };
    }
}
