package io.gossip.http;

import io.gossip.GossipEvent;
import io.gossip.GossipListener;
import io.gossip.NodeStatus;
import io.gossip.QuorumStatus;
import io.gossip.spi.ModuleListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.concurrent.EpochClock;

/** Keeps the most recent cluster events as text for the status page. Thread-safe. */
final class RecentEvents implements GossipListener, ModuleListener {
    private static final int CAPACITY = 100;

    private final EpochClock clock;
    private final Deque<Entry> last = new ArrayDeque<>();

    /**
     * One line of the event list.
     *
     * @param atMs the wall-clock time in epoch milliseconds
     * @param node the member concerned
     * @param what a fixed label for the kind of event
     * @param detail further text, which may be empty
     * @param implied the status that the event implies, or INVALID if it implies none
     */
    record Entry(long atMs, String node, String what, String detail, NodeStatus implied) {}

    RecentEvents(final EpochClock clock) {
        this.clock = clock;
    }

    @Override
    public void onEvent(final GossipEvent event) {
        synchronized (last) {
            if (isImplied(event)) {
                return;
            }
            final Entry entry = describe(event);
            if (entry != null) {
                if (last.size() == CAPACITY) {
                    last.removeLast();
                }
                last.addFirst(entry);
            }
        }
    }

    /** Returns whether a status change follows from an earlier entry, as DOWN does from a failure. */
    private boolean isImplied(final GossipEvent event) {
        if (event instanceof GossipEvent.PeerStatusChanged change) {
            for (final Entry entry : last) {
                if (entry.node.equals(event.node().value())) {
                    return entry.implied == change.after();
                }
            }
        }
        return false;
    }

    /** Returns the entries, newest first. */
    List<Entry> latest() {
        synchronized (last) {
            return List.copyOf(last);
        }
    }

    /** Returns null for an event that the page shows elsewhere. */
    private Entry describe(final GossipEvent event) {
        if (event instanceof GossipEvent.Snapshot || event instanceof GossipEvent.KeysChanged) {
            return null;
        }
        if (event instanceof GossipEvent.MemberJoined joined) {
            return of(event, "joined", "at " + joined.address(), NodeStatus.UP);
        }
        if (event instanceof GossipEvent.MemberUpdated updated) {
            return of(event, "came back or moved", "at " + updated.address(), NodeStatus.UP);
        }
        if (event instanceof GossipEvent.MemberSuspected suspected) {
            return of(
                    event,
                    "suspected",
                    suspected.accuser().map(by -> "by " + by).orElse("by others"),
                    NodeStatus.UP);
        }
        if (event instanceof GossipEvent.PeerStatusChanged change) {
            return of(event, "is shown as " + change.after(), before(change.before()), change.after());
        }
        if (event instanceof GossipEvent.SelfStatusChanged change) {
            return of(event, "is now " + change.after(), before(change.before()), NodeStatus.INVALID);
        }
        if (event instanceof GossipEvent.QuorumChanged change) {
            return quorum(event, change.quorum());
        }
        if (event instanceof GossipEvent.MemberRefuted) {
            return of(event, "is alive", "", NodeStatus.UP);
        }
        if (event instanceof GossipEvent.MemberLeft) {
            return of(event, "left", "", NodeStatus.DOWN);
        }
        if (event instanceof GossipEvent.MemberFailed) {
            return of(event, "failed", "", NodeStatus.DOWN);
        }
        return of(event, rare(event), "", NodeStatus.INVALID);
    }

    private static String rare(final GossipEvent event) {
        if (event instanceof GossipEvent.MemberRemoved) {
            return "was forgotten";
        }
        return event instanceof GossipEvent.IdentityConflict ? "has an id that is in use elsewhere" : "missed events";
    }

    private Entry quorum(final GossipEvent event, final QuorumStatus quorum) {
        return of(
                event,
                quorum.inQuorum() ? "found the quorum" : "lost the quorum",
                quorum.up() + " of " + quorum.members() + " up, " + quorum.needed() + " needed",
                NodeStatus.INVALID);
    }

    private static String before(final NodeStatus status) {
        return status == NodeStatus.INVALID ? "" : "was " + status;
    }

    private Entry of(final GossipEvent event, final String what, final String detail, final NodeStatus implied) {
        return new Entry(clock.time(), event.node().value(), what, detail, implied);
    }
}
