package io.gossip.core.messenger;

import io.gossip.NoAnswer;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.spi.NioBuffer;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import java.util.List;
import java.util.function.Consumer;

/** Letters in and out while a node takes part in the network. Protocol thread only. */
public final class UnicastProtocol implements TimedTask, EventUpkeep.ReplicationCheck {
    private static final byte[] EMPTY = new byte[0];

    private final Letters unicast;
    private final UnicastContext context;
    private final UnicastSender sender;
    final QueryClient client;
    final QueryServer server;
    private final OwnerDigest visible = new OwnerDigest();

    /**
     * @param unicast the other end, for all threads
     * @param context of the running node
     */
    public UnicastProtocol(final Letters unicast, final UnicastContext context) {
        this.unicast = unicast;
        this.context = context;
        this.sender = new UnicastSender(
                context.hash(),
                context.table(),
                context.outbox(),
                unicast.limits().bytesPerSecond());
        this.client = new QueryClient(unicast, sender, context);
        this.server = new QueryServer(unicast, sender, context);
        unicast.senders.onGeneration(context.generationTag());
        unicast.commands.open();
    }

    /**
     * @param letter for this node, or to be passed on
     * @param neighbor the present member that has sent it
     */
    public void onLetter(final Letter letter, final Member neighbor, final long nowNs) {
        final Letter.Way way = letter.way();
        if (way.target() != context.hash()) {
            sender.forward(letter);
            return;
        }
        final Member source =
                way.source() == neighbor.hash() ? neighbor : context.table().find(way.source());
        if (source != null && source.isPresent()) {
            read(letter, source.id(), source == neighbor ? 0 : neighbor.hash(), nowNs);
        }
    }

    private void read(final Letter letter, final NodeId source, final long via, final long nowNs) {
        switch (letter.kind()) {
            case TOLD -> onDirectMessage(letter, source);
            case ASKED -> server.onQuery(letter, source, via, nowNs);
            case HELD -> onReplicationQuery(letter);
            case CANCELLED -> server.onCancelled(letter);
            default -> client.onReply(letter);
        }
    }

    /** Once at the most: whoever copies a packet can have any member pass it on. Only the first releases send letters without number. */
    private void onDirectMessage(final Letter letter, final NodeId source) {
        final Letter.Way way = letter.way();
        unicast.senders.onGeneration(context.generationTag());
        if (way.number() == 0
                || (unicast.senders.isOwnGeneration(way.life())
                        && unicast.senders.of(way.source()).told.tryAdd(way.number()))) {
            unicast.onDirectMessage(source, letter);
        } else {
            context.outbox().counters().incrementRelease(NodeCounter.MESSAGES_DROPPED);
        }
    }

    /** Who does not have it is silent, and asked again. */
    private void onReplicationQuery(final Letter letter) {
        final byte[] value = letter.value();
        if (value.length == OwnVersion.LENGTH
                && context.replica().visible(letter.way().source(), visible)
                && visible.lifeTag() != KeyedHash.NO_LIFE
                && OwnVersion.isHeld(NioBuffer.wrapping(value), visible)) {
            sender.trySend(letter.reply(LetterKind.ANSWER, 0, EMPTY));
        }
    }

    @Override
    public int checkReplication(final long limitNs, final Consumer<Boolean> end) {
        final List<NodeId> others =
                context.table().peers().stream().map(Member::id).toList();
        if (others.isEmpty()) {
            end.accept(true);
            return 0;
        }
        // In this order: of a life that begins meanwhile the old version is less than what it has.
        final long version = context.self().version();
        final byte[] written = OwnVersion.toBytes(context.self().incarnation().generation(), version);
        final ResponseListener listener = new HeldByAll(others.size(), end);
        client.ask(
                new QueryClient.Request(LetterKind.HELD, others, EMPTY, written, limitNs, listener),
                context.outbox().nowNs());
        return others.size();
    }

    /** Sends something that has no answer. */
    void tell(final NodeId node, final byte[] topic, final byte[] value) {
        final Letter.Way way = wayOrNull(node);
        final boolean isSent = way != null && sender.trySend(Letter.telling(way, topic, value));
        context.outbox().counters().incrementRelease(isSent ? NodeCounter.MESSAGES_TOLD : NodeCounter.MESSAGES_DROPPED);
    }

    private Letter.Way wayOrNull(final NodeId node) {
        if (node.equals(context.id())) {
            return new Letter.Way(unicast.nextNumber(), context.hash(), context.hash(), context.generationTag());
        }
        final Member member = context.table().find(node);
        return member == null
                ? null
                : new Letter.Way(unicast.nextNumber(), context.hash(), member.hash(), context.generationTagOf(member));
    }

    /** A member has failed. */
    public void onFailed(final Member member) {
        client.onGone(member, NoAnswer.FAILED);
    }

    /** A member has left. */
    public void onLeft(final Member member) {
        client.onGone(member, NoAnswer.LEFT);
    }

    /** A member is not in the table any more. */
    public void onRemoved(final Member member) {
        client.onGone(member, NoAnswer.LEFT);
        unicast.senders.forget(member.hash());
    }

    /** A member holds exactly what this node holds. */
    public void onAgreement(final Member member) {
        client.onAgreement(member);
    }

    /**
     * Nobody is asked or answered any more.
     *
     * @param cause why
     */
    public void end(final String cause) {
        unicast.commands.close(cause);
        client.abortAll(cause);
        server.abortAll();
    }

    @Override
    public long deadlineNs() {
        return unicast.commands.isEmpty() && !sender.hasLoopback()
                ? Math.min(client.deadlineNs(), server.deadlineNs())
                : context.outbox().nowNs();
    }

    @Override
    public void run(final long nowNs) {
        for (Command command = unicast.commands.poll(); command != null; command = unicast.commands.poll()) {
            try {
                command.run(this, nowNs);
            } catch (final Throwable e) {
                command.end("it could not be begun, cause=" + e);
                throw e;
            }
        }
        client.run(nowNs);
        server.run(nowNs);
        for (Letter letter = sender.pollLoopback(); letter != null; letter = sender.pollLoopback()) {
            read(letter, context.id(), 0, nowNs);
        }
    }
}
