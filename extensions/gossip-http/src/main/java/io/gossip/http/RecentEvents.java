package io.gossip.http;

import io.gossip.GossipEvent;
import io.gossip.GossipListener;
import io.gossip.NodeStatus;
import io.gossip.QuorumStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.concurrent.EpochClock;

/** The last things that a node saw happen, in words. Any thread. */
final class RecentEvents implements GossipListener {
    private static final int CAPACITY = 100;

    private final EpochClock clock;
    private final Deque<Happening> last = new ArrayDeque<>();

    /**
     * Something that happened.
     *
     * @param atMs by the wall clock, epoch milliseconds
     * @param node whom it is about
     * @param what in a few words, which are the same each time
     * @param detail more of it, may be empty
     * @param implied how the node is shown from then on; INVALID where that does not follow
     */
    record Happening(long atMs, String node, String what, String detail, NodeStatus implied) {}

    RecentEvents(final EpochClock clock) {
        this.clock = clock;
    }

    @Override
    public void onEvent(final GossipEvent event) {
        synchronized (last) {
            if (isImplied(event)) {
                return;
            }
            final Happening happening = words(event);
            if (happening != null) {
                if (last.size() == CAPACITY) {
                    last.removeLast();
                }
                last.addFirst(happening);
            }
        }
    }

    /** That a member which failed is shown as DOWN goes without saying. */
    private boolean isImplied(final GossipEvent event) {
        if (event instanceof GossipEvent.PeerStatusChanged change) {
            for (final Happening happening : last) {
                if (happening.node.equals(event.node().value())) {
                    return happening.implied == change.after();
                }
            }
        }
        return false;
    }

    /** @return the latest first */
    List<Happening> latest() {
        synchronized (last) {
            return List.copyOf(last);
        }
    }

    /** @return null for what is on the page in any case */
    private Happening words(final GossipEvent event) {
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

    private Happening quorum(final GossipEvent event, final QuorumStatus quorum) {
        return of(
                event,
                quorum.inQuorum() ? "found the quorum" : "lost the quorum",
                quorum.up() + " of " + quorum.members() + " up, " + quorum.needed() + " needed",
                NodeStatus.INVALID);
    }

    private static String before(final NodeStatus status) {
        return status == NodeStatus.INVALID ? "" : "was " + status;
    }

    private Happening of(final GossipEvent event, final String what, final String detail, final NodeStatus implied) {
        return new Happening(clock.time(), event.node().value(), what, detail, implied);
    }
}
