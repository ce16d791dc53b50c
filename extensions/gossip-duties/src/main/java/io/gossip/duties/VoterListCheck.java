package io.gossip.duties;

import io.gossip.ClusterView;
import io.gossip.LimitExceededException;
import io.gossip.NoAnswer;
import io.gossip.NoAnswerException;
import io.gossip.NodeId;
import io.gossip.duties.vote.Ballot;
import io.gossip.duties.vote.Reply;
import io.gossip.duties.vote.VoterLists;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks the running voters for their lists on behalf of a starting one, see {@link VoterLists}. Runs in the {@link AgentLoop}. */
final class VoterListCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ModuleNode node;
    private final AgentLoop loop;
    private final DutyLog log;
    private final List<NodeId> voters;
    private final String request;
    private final VoterLists lists;
    private final Consumer<List<NodeId>> onBlockers;
    private final Set<NodeId> awaited = new HashSet<>();
    private boolean hasWarned;

    VoterListCheck(
            final ModuleNode node,
            final AgentLoop loop,
            final DutyLog log,
            final List<NodeId> voters,
            final Ballot check,
            final Consumer<List<NodeId>> onBlockers) {
        this.node = node;
        this.loop = loop;
        this.log = log;
        this.voters = voters;
        this.request = check.toText();
        this.lists = new VoterLists(node.store().nodeId(), check.voters());
        this.onBlockers = onBlockers;
    }

    /**
     * Reports the result of the earlier requests, and repeats them.
     *
     * @param up the records of the members that are up, which reveal the voters that the own list does not name
     */
    void run(final Map<NodeId, DutyRecord> up) {
        final ClusterView view = node.store().view();
        final Set<NodeId> peers = new TreeSet<>(voters);
        up.forEach((member, record) -> {
            if (record.bound() > 0) {
                peers.add(member);
            }
        });
        peers.removeIf(peer -> peer.equals(view.self()) || !isUp(view.members().get(peer)));
        lists.retain(peers);
        report();
        peers.stream().filter(peer -> !awaited.contains(peer)).forEach(this::ask);
    }

    /** A blocked voter reports a problem, which is logged too. */
    private void report() {
        final List<NodeId> blockers = lists.blockers();
        onBlockers.accept(blockers);
        if (!hasWarned && blockers.isEmpty() && !lists.rivals().isEmpty()) {
            hasWarned = true;
            log.onConflictingVoters(voters, lists.rivals());
        }
    }

    private static boolean isUp(final ClusterView.@Nullable Member member) {
        return member != null && member.status().countsAsUp();
    }

    private void ask(final NodeId peer) {
        awaited.add(peer);
        try {
            final Object _ = node.messenger()
                    .ask(peer, Ballot.QUESTION, request, TIMEOUT)
                    .whenComplete((answer, failure) -> loop.tryExecute(() -> onAnswer(peer, answer, failure)));
        } catch (final LimitExceededException e) {
            // The node's message limit is too low for any request of the lease protocol.
        }
    }

    /** A silence changes nothing, because the voter may still grant leases to others. */
    private void onAnswer(final NodeId peer, final @Nullable String answer, final @Nullable Throwable failure) {
        awaited.remove(peer);
        if (answer != null) {
            Reply.read(answer).ifPresent(reply -> lists.onReply(peer, reply));
        } else if (failure instanceof NoAnswerException typed
                && (typed.reason() == NoAnswer.NO_ANSWERER || typed.reason() == NoAnswer.REFUSED)) {
            lists.remove(peer);
        }
        if (awaited.isEmpty()) {
            report();
        }
    }
}
