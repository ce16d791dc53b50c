package io.gossip.core.monitoring.log;

import io.gossip.GossipEvent;
import io.gossip.GossipEvent.IdentityConflict;
import io.gossip.GossipEvent.MemberFailed;
import io.gossip.GossipEvent.MemberJoined;
import io.gossip.GossipEvent.MemberLeft;
import io.gossip.GossipEvent.MemberRefuted;
import io.gossip.GossipEvent.MemberSuspected;
import io.gossip.GossipEvent.MemberUpdated;
import io.gossip.GossipEvent.QuorumChanged;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.QuorumStatus;
import io.gossip.core.finding.FindingCode;
import java.lang.System.Logger;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Puts what happened to members and quorum into lines, as many as a person can read. One thread. */
final class EventLogger {
    /** As many as are remembered to have gone: one that comes back after that is new to the log. */
    private static final int MAX_GONE = 4_096;

    private final LogContext subject;
    private final Logger logger;
    private final LogThrottle repeats = new LogThrottle();
    private final Map<LineKind, Burst> bursts = new EnumMap<>(LineKind.class);
    private final Set<NodeId> gone = new LinkedHashSet<>();
    private boolean hasJoined;

    EventLogger(final LogContext subject, final Logger logger) {
        this.subject = subject;
        this.logger = logger;
        for (final LineKind kind : Set.of(LineKind.JOINED, LineKind.BACK, LineKind.LEFT, LineKind.FAILED)) {
            bursts.put(kind, new Burst());
        }
    }

    /** The node meets others anew. */
    void begin() {
        hasJoined = false;
        gone.clear();
    }

    void onEvent(final GossipEvent event, final long nowNs) {
        final LineKind kind = kindOf(event);
        if (kind == null || !logger.isLoggable(kind.level)) {
            return;
        }
        if (!hasJoined && event instanceof MemberJoined) {
            hasJoined = true;
            write(kind, line("joined", subject.id(), Optional.of(subject.address())));
        }
        final int again = repeats.admit(kind, event, nowNs);
        if (again >= 0) {
            tell(kind, event, again, nowNs);
        }
    }

    private LineKind kindOf(final GossipEvent event) {
        if (event instanceof MemberJoined) {
            return gone.remove(event.node()) ? LineKind.BACK : LineKind.JOINED;
        } else if (event instanceof MemberUpdated) {
            return LineKind.BACK;
        } else if (event instanceof MemberLeft || event instanceof MemberFailed) {
            noteGone(event.node());
            return event instanceof MemberLeft ? LineKind.LEFT : LineKind.FAILED;
        } else if (event instanceof MemberSuspected) {
            return LineKind.SUSPECTED;
        } else if (event instanceof MemberRefuted) {
            return LineKind.REFUTED;
        } else if (event instanceof QuorumChanged change) {
            return change.quorum().inQuorum() ? LineKind.QUORUM_HELD : LineKind.QUORUM_LOST;
        }
        return event instanceof IdentityConflict && !isNameFoundStolen() ? LineKind.ID_IN_USE : null;
    }

    /** What is found says more than the event. */
    private boolean isNameFoundStolen() {
        return subject.findings().stream().anyMatch(finding -> finding.code() == FindingCode.ID_IN_USE);
    }

    private void noteGone(final NodeId node) {
        gone.add(node);
        if (gone.size() > MAX_GONE) {
            final Iterator<NodeId> oldest = gone.iterator();
            oldest.next();
            oldest.remove();
        }
    }

    /** Writes what was held back and is due now. */
    void logDue(final long nowNs) {
        for (final LineKind kind : bursts.keySet()) {
            endBurst(kind, nowNs);
        }
        for (final LogThrottle.Due due : repeats.take(nowNs)) {
            tell(due.kind(), due.event(), due.again(), nowNs);
        }
    }

    /** @return when {@link #logDue} is due */
    long dueNs() {
        long earliestNs = repeats.dueNs();
        for (final Burst burst : bursts.values()) {
            earliestNs = Math.min(earliestNs, burst.dueNs());
        }
        return earliestNs;
    }

    private void endBurst(final LineKind kind, final long nowNs) {
        final int count = bursts.get(kind).take(nowNs);
        if (count > 0) {
            write(kind, withNumbers(new LogLine(kind.words).with("count", count)));
        }
    }

    private void tell(final LineKind kind, final GossipEvent event, final int again, final long nowNs) {
        if (bursts.containsKey(kind)) {
            endBurst(kind, nowNs);
            if (!bursts.get(kind).admits(nowNs)) {
                return;
            }
        }
        final LogLine line = line(kind, event).withCount("again", again);
        if (kind == LineKind.QUORUM_LOST) {
            line.because(ReadinessLogger.sentence(subject.health()));
        } else if (kind == LineKind.ID_IN_USE) {
            line.because(
                    "another process uses this node id, or the cluster still knows a later generation of this node; give each process its own nodeId");
        }
        write(kind, line);
    }

    private LogLine line(final LineKind kind, final GossipEvent event) {
        if (event instanceof MemberJoined joined) {
            return line(kind.words, joined.node(), Optional.of(joined.address()));
        } else if (event instanceof MemberUpdated updated) {
            return line(kind.words, updated.node(), Optional.of(updated.address()));
        } else if (event instanceof MemberLeft) {
            return line(kind.words, event.node(), subject.addressOf(event.node()));
        } else if (event instanceof MemberFailed) {
            return failed(event.node());
        } else if (event instanceof MemberSuspected suspected) {
            final LogLine line = new LogLine(kind.words).with("node", event.node());
            return suspected.accuser().map(by -> line.with("by", by)).orElse(line);
        } else if (event instanceof IdentityConflict conflict) {
            return new LogLine(kind.words)
                    .with("node", event.node())
                    .with("claimed", conflict.claimed())
                    .with("own", conflict.own());
        } else if (event instanceof QuorumChanged change) {
            return new LogLine(kind.words).withQuorum(change.quorum());
        }
        return new LogLine(kind.words).with("node", event.node());
    }

    private LogLine failed(final NodeId node) {
        final LogLine line = new LogLine(LineKind.FAILED.words).with("node", node);
        subject.addressOf(node).ifPresent(address -> line.with("address", address));
        subject.silenceOf(node)
                .ifPresent(silence ->
                        line.with("silentFor", String.format(Locale.ROOT, "%.1fs", silence.toMillis() / 1_000.0)));
        try {
            final QuorumStatus quorum = subject.quorum();
            return line.withNumbers(quorum).with("needed", quorum.needed());
        } catch (final RuntimeException e) {
            return line;
        }
    }

    private LogLine line(final String words, final NodeId node, final Optional<NodeAddress> address) {
        final LogLine line = new LogLine(words).with("node", node);
        address.ifPresent(where -> line.with("address", where));
        return withNumbers(line);
    }

    /** A quorum provider may fail, which is told elsewhere. */
    private LogLine withNumbers(final LogLine line) {
        try {
            return line.withNumbers(subject.quorum());
        } catch (final RuntimeException e) {
            return line;
        }
    }

    private void write(final LineKind kind, final LogLine line) {
        logger.log(kind.level, line.toString());
    }
}
