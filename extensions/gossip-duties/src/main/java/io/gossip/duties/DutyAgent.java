package io.gossip.duties;

import io.gossip.Asked;
import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.GossipException;
import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.NodeHealth.Problem;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Subscription;
import io.gossip.duties.vote.Ballot;
import io.gossip.duties.vote.DutyTimes;
import io.gossip.duties.vote.Holder;
import io.gossip.duties.vote.Reply;
import io.gossip.duties.vote.Stake;
import io.gossip.duties.vote.Voter;
import io.gossip.spi.Arguments;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs holder and voter of one member: asks and answers, looks at records, calls the user's code. What a module's node calls it does one after
 * the other; voters' questions come on other threads. The clock is read before a question is sent, and after the answer has come.
 */
final class DutyAgent implements Holder.Effects {
    private static final Logger LOGGER = System.getLogger("io.gossip.duties");
    private static final String SOURCE = "gossip.duties";
    /** Time between two looks at what members say, while there is news. */
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(25);
    /** The same while there is none. */
    private static final long SELDOM_NS = TimeUnit.SECONDS.toNanos(1);
    /** The same for a voter that learns from others. */
    private static final long YOUNG_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long SHORTEST_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Twice that, for what it offers and what it has, fits a value. */
    private static final int MAX_NAMES_LENGTH = 30_000;

    private final ModuleNode node;
    private final GossipStore store;
    private final List<NodeId> voters;
    private final Duration answerTime;
    private final long originNs;
    private final long voterOriginNs;
    private final Holder holder;
    private final Optional<Voter> voter;
    private final Records records;
    private final Troubles troubles;
    private final Map<String, Offer> offers = new ConcurrentHashMap<>();
    private final Map<Stake, HeldTerm> terms = new HashMap<>();
    /** What has begun a part ends it, whatever is offered meanwhile. */
    private final Map<Stake, Duty> working = new HashMap<>();

    private final Map<Stake, CompletableFuture<Optional<DutyLock>>> locks = new HashMap<>();
    private final List<CompletableFuture<Void>> leaving = new ArrayList<>();
    private Optional<Subscription> answering = Optional.empty();
    private Optional<Subscription> news = Optional.empty();
    private List<Problem> problems = List.of();
    /** When members are to be looked at for work that is free, and when they were last. */
    private long lookNs;

    private long lookedNs;
    private long seldomNs;
    private long armedNs = Long.MAX_VALUE;
    /** In which life of the node it has left: in the next one it takes part again. */
    private Optional<Generation> leftLife = Optional.empty();

    /** After something went wrong. */
    private boolean isToGoOn;

    private boolean isClosed;
    /** Written by two threads: guarded by this. */
    private DutyRecord own = DutyRecord.NONE;

    private DutyRecord written = DutyRecord.NONE;
    /** How often it was written. */
    private long writes;
    /** Whether there was no room for the last one, not even for a shorter one. */
    private boolean isUntold;
    /** Of a record that is too long, until one is not. */
    private boolean hasWarned;

    /** @param shown the name that the user gave it */
    private record Offer(String shown, int parts, Duty duty) {}

    /**
     * @param voters in one order everywhere
     * @param dutyTime how long a duty stays with a member that is silent
     */
    DutyAgent(final ModuleNode node, final List<NodeId> voters, final Duration dutyTime) {
        this.node = node;
        this.store = node.store();
        this.voters = voters;
        final DutyTimes times = DutyTimes.of(dutyTime);
        this.answerTime = Duration.ofNanos(times.answerNs());
        this.voterOriginNs = node.nanoTime();
        this.originNs = voterOriginNs + node.suspendedTimeNs();
        final List<Integer> names =
                voters.stream().map(name -> Ballot.shortHash(name.value())).toList();
        this.holder = new Holder(store.nodeId(), times, names, node.random(), this);
        this.records = new Records(store);
        this.troubles = new Troubles(voters, times.wordNs());
        this.voter = voters.contains(store.nodeId()) ? Optional.of(new Voter(times, names, 0)) : Optional.empty();
        // Of an earlier process, where there is a durable directory.
        final DutyRecord former = former();
        voter.ifPresent(one -> {
            one.learn(former, 0);
            one.waitFor(former.timeMs(), 0);
        });
    }

    private DutyRecord former() {
        try {
            return store.value(store.nodeId(), DutyRecord.KEY).orElse(DutyRecord.NONE);
        } catch (final GossipException e) {
            return DutyRecord.NONE;
        }
    }

    /**
     * Begins to answer, and to look around.
     *
     * @throws LifecycleException when somebody does so for this node already: both would write one record
     */
    void start() {
        try {
            answering = Optional.of(node.messenger().answer(Ballot.QUESTION, this::answer));
        } catch (final LifecycleException e) {
            throw new LifecycleException(
                    "this node is closed or has duties already: use one Duties for all, nodeId=" + store.nodeId());
        }
        if (voter.isPresent() || store.value(store.nodeId(), DutyRecord.KEY).isPresent()) {
            publish(true);
        }
        news = Optional.of(node.onNews(DutyRecord.KEY, () -> run(this::onNews)));
        run(() -> {});
    }

    private void onNews() {
        lookNs = Math.min(lookNs, lookedNs + LOOK_NS);
    }

    /** @return the holder's time; any thread */
    long nowNs() {
        // In this order: what is suspended between the two counts.
        return node.nanoTime() + node.suspendedTimeNs() - originNs;
    }

    private long voterNowNs() {
        return node.nanoTime() - voterOriginNs;
    }

    private void answer(final Asked<String, String> asked) {
        final Optional<Ballot> ballot = Ballot.read(asked.value());
        if (voter.isPresent() && ballot.isPresent()) {
            asked.answer(vote(voter.get(), ballot.get()).toText());
        } else {
            asked.refuse(voter.isPresent() ? "of another release" : "no voter by the list here, voters=" + voters);
        }
    }

    /** A rest is in the voter's record before anybody may count on it. */
    private Reply vote(final Voter one, final Ballot ballot) {
        if (one.raise(ballot, voterNowNs())) {
            publish(true);
        }
        final Reply reply = one.answer(ballot, voterNowNs());
        if (ballot.restMs() > 0) {
            publish(true);
        }
        return reply;
    }

    // From other threads

    void offer(final String name, final String shown, final int parts, final Duty duty) {
        final Offer offer = new Offer(shown, parts, duty);
        synchronized (offers) {
            final int others = offers.entrySet().stream()
                    .filter(one -> !one.getKey().equals(name))
                    .mapToInt(one -> one.getValue().parts)
                    .sum();
            Arguments.inRange(others + parts, 1, DutyPart.MAX_PARTS, "parts of all duties together");
            requireRoom(name);
            offers.put(name, offer);
        }
        run(() -> holder.offer(name, parts));
    }

    /** Others have to hear of each. */
    private void requireRoom(final String name) {
        int length = offers.containsKey(name) ? 0 : name.getBytes(StandardCharsets.UTF_8).length;
        for (final String other : offers.keySet()) {
            length += other.getBytes(StandardCharsets.UTF_8).length;
        }
        if (length > MAX_NAMES_LENGTH) {
            throw new InvalidValueException("names of all duties of a member have at most " + MAX_NAMES_LENGTH
                    + " bytes together: shorten them, or offer a duty of several parts, duty='" + name + "' duties="
                    + offers.size() + " length=" + length);
        }
    }

    void withdraw(final String name) {
        synchronized (offers) {
            offers.computeIfPresent(name, (any, offer) -> new Offer(offer.shown, 0, offer.duty));
        }
        run(() -> {
            holder.withdraw(name, nowNs());
            // Nothing of it begins any more, unless it is offered again.
            offers.computeIfPresent(name, (any, offer) -> offer.parts == 0 ? null : offer);
        });
    }

    CompletableFuture<Optional<DutyLock>> lock(
            final DutyPart part, final String shown, final Duration atMost, final Duration atLeast) {
        final CompletableFuture<Optional<DutyLock>> result = new CompletableFuture<>();
        run(() -> {
            comeBack();
            final Stake stake =
                    isClosed ? null : holder.lock(part, atMost.toNanos(), atLeast.toMillis(), nowNs(), node.epochMs());
            if (stake == null) {
                result.complete(Optional.empty());
            } else {
                terms.put(stake, new HeldTerm(shown, stake, this::nowNs, () -> run(() -> {})));
                locks.put(stake, result);
            }
        });
        return result;
    }

    /**
     * Ends all work, so that others can go on.
     *
     * @return completes when that is done and the voters are told
     */
    CompletableFuture<Void> leave() {
        final CompletableFuture<Void> left = new CompletableFuture<>();
        // The node may run again before it is this task's turn.
        final Generation ended = life();
        run(() -> {
            leftLife = Optional.of(ended);
            leaving.add(left);
            holder.leave(nowNs());
        });
        return left;
    }

    /** The same, and answers no voter's question any more. */
    void close() {
        answering.ifPresent(Subscription::close);
        news.ifPresent(Subscription::close);
        run(() -> {
            isClosed = true;
            holder.close();
            synchronized (this) {
                own = DutyRecord.NONE;
            }
            publish(false);
            node.reportProblems(SOURCE, List.of());
        });
    }

    private void run(final Runnable task) {
        node.runAfter(Duration.ZERO, () -> runNow(task));
    }

    /** Whatever goes wrong, such as memory that is short for a moment, it looks again. */
    private void runNow(final Runnable task) {
        try {
            task.run();
            cycle();
        } catch (final RuntimeException | Error e) {
            LOGGER.log(Level.WARNING, "duties go on in a second", e);
            if (!isToGoOn) {
                isToGoOn = true;
                node.runAfter(Duration.ofNanos(SELDOM_NS), () -> runNow(() -> isToGoOn = false));
            }
        }
    }

    // One after the other

    private void cycle() {
        if (isClosed) {
            return;
        }
        comeBack();
        final long nowNs = nowNs();
        if (nowNs >= Math.min(seldomNs, Math.min(lookNs, holder.nextTryNs()))) {
            lookNs = Long.MAX_VALUE;
            lookedNs = nowNs;
            look(nowNs);
        }
        holder.run(nowNs, node.epochMs());
        if (holder.pollNews()) {
            synchronized (this) {
                own = holder.record(nowNs);
            }
            publish(false);
            onNews();
        }
        if (nowNs >= seldomNs) {
            final boolean isYoung = voter.isPresent() && voter.get().waitsNs(voterNowNs()) > 0;
            seldomNs = nowNs + (isYoung ? YOUNG_NS : SELDOM_NS);
            lookSeldom(nowNs);
        }
        if (!leaving.isEmpty() && holder.isIdle()) {
            leaving.forEach(left -> left.complete(null));
            leaving.clear();
        }
        arm(nowNs);
    }

    private void look(final long nowNs) {
        if (offers.isEmpty() && voter.isEmpty()) {
            return;
        }
        records.look();
        holder.look(records.up(), records.proposed(), records.mentioned(), nowNs, node.epochMs());
    }

    /** A node that was stopped and runs again takes part again. It may be DOWN for too short a time to be seen so. */
    private void comeBack() {
        if (leftLife.isPresent()
                && store.selfStatus() != NodeStatus.DOWN
                && !leftLife.get().equals(life())) {
            leftLife = Optional.empty();
            holder.comeBack();
        }
    }

    private Generation life() {
        final ClusterView view = store.view();
        return view.members().get(view.self()).incarnation().generation();
    }

    private void lookSeldom(final long nowNs) {
        if (voter.isPresent()) {
            final long voterNowNs = voterNowNs();
            voter.get().waitFor(records.longestTimeMs(), voterNowNs);
            troubles.onFormerTime(voter.get().formerTimeMs(voterNowNs));
            voter.get().learn(records.of(voters), voterNowNs);
            if (voter.get().look(voterNowNs, node.epochMs())) {
                publish(true);
            }
        }
        publishAgain();
        troubles.onCount(
                records.proposed().size(), voter.isPresent() && voter.get().isFull(voterNowNs()));
        troubles.onFree(
                records.proposed().keySet().stream()
                        .filter(part -> records.up().values().stream()
                                .noneMatch(record -> record.held().containsKey(part)))
                        .toList(),
                nowNs);
        final List<Problem> now = troubles.problems(nowNs);
        if (!now.equals(problems)) {
            problems = now;
            node.reportProblems(SOURCE, now);
        }
    }

    /** Once at a time, but for an earlier moment: what is due sooner than known is armed anew. */
    private void arm(final long nowNs) {
        final long youngNs = voter.isPresent() ? voter.get().waitsNs(voterNowNs()) : 0;
        long dueNs =
                Math.min(holder.dueNs(nowNs), offers.isEmpty() ? Long.MAX_VALUE : Math.min(lookNs, holder.nextTryNs()));
        dueNs = voter.isPresent() || !offers.isEmpty() || !problems.isEmpty() ? Math.min(dueNs, seldomNs) : dueNs;
        dueNs = youngNs > 0 ? Math.min(dueNs, nowNs + youngNs) : dueNs;
        if (dueNs < armedNs) {
            final long atNs = Math.max(dueNs, nowNs + SHORTEST_NS);
            armedNs = atNs;
            node.runAfter(Duration.ofNanos(atNs - nowNs), () -> {
                if (armedNs == atNs) {
                    armedNs = Long.MAX_VALUE;
                    runNow(() -> {});
                }
            });
        }
    }

    /** @param isOfVoter whether it has to be written even if the holder says nothing new */
    private synchronized void publish(final boolean isOfVoter) {
        final DutyRecord record = voter.isPresent() ? voter.get().addTo(own, voterNowNs()) : own;
        if (!isOfVoter && record.equals(written)) {
            return;
        }
        written = record;
        isUntold = true;
        isUntold = !write(record);
        if (!isUntold && voter.isPresent()) {
            writes++;
            awaitDisk(voter.get(), record, writes);
        }
    }

    /** What it has and remembers may be more than a value holds. A voter's bound is told in any case: without it no duty goes on. */
    private boolean write(final DutyRecord record) {
        DutyRecord told = record;
        while (true) {
            try {
                store.updateSelf(DutyRecord.KEY, told);
                hasWarned &= !told.equals(record);
                return true;
            } catch (final GossipException e) {
                final DutyRecord shorter = e instanceof LimitExceededException ? told.halved() : told;
                if (!hasWarned) {
                    hasWarned = true;
                    LOGGER.log(Level.WARNING, "not all that this member does can be told, cause=" + e.getMessage());
                }
                if (shorter.equals(told)) {
                    return false;
                }
                told = shorter;
            }
        }
    }

    /** Where the disk fails for a while the voter confirms no higher term until it works again. */
    private void awaitDisk(final Voter one, final DutyRecord record, final long number) {
        final Object unused = node.durable().whenComplete((done, failure) -> {
            if (failure == null) {
                one.onWritten(record);
            } else {
                node.runAfter(Duration.ofNanos(SELDOM_NS), () -> {
                    if (isLast(number)) {
                        awaitDisk(one, record, number);
                    }
                });
            }
        });
    }

    /** Later ones have terms that are no lower: one question a second is enough, however many there are while the disk fails. */
    private synchronized boolean isLast(final long number) {
        return number == writes;
    }

    private synchronized void publishAgain() {
        if (isUntold) {
            publish(true);
        }
    }

    // What the holder wants

    @Override
    public void ask(final Ballot ballot, final long round, final int one) {
        final String text = ballot.toText();
        for (int i = 0; i < voters.size(); i++) {
            if (one < 0 || one == i) {
                final int place = i;
                final Object unused = ask(voters.get(i), text)
                        .whenComplete((answer, failure) -> run(() -> onAnswer(ballot, round, place, answer, failure)));
            }
        }
    }

    private CompletableFuture<String> ask(final NodeId whom, final String text) {
        try {
            return node.messenger().ask(whom, Ballot.QUESTION, text, answerTime);
        } catch (final LimitExceededException e) {
            // Where messages may only be short.
            return CompletableFuture.failedFuture(e);
        }
    }

    /** @param answer null when there is none */
    private void onAnswer(
            final Ballot ballot, final long round, final int place, final String answer, final Throwable failure) {
        final NodeId whom = voters.get(place);
        final Optional<Reply> reply = Optional.ofNullable(answer).flatMap(Reply::read);
        if (reply.isPresent()) {
            troubles.onReply(whom, ballot, reply.get());
            holder.onReply(round, place, ballot, reply.get(), nowNs(), node.epochMs());
        } else {
            troubles.onSilence(whom, failure);
            holder.onSilence(round, nowNs());
        }
    }

    @Override
    public void begin(final Stake stake) {
        final Offer offer = offers.get(stake.part().duty());
        final HeldTerm term = new HeldTerm(offer.shown, stake, this::nowNs, () -> {});
        terms.put(stake, term);
        working.put(stake, offer.duty);
        call(stake, () -> offer.duty.begin(term), failure -> {
            if (failure != null) {
                working.remove(stake);
                terms.remove(stake);
            }
            holder.onBegun(stake, failure != null, nowNs());
        });
    }

    @Override
    public void end(final Stake stake) {
        final Duty duty = working.remove(stake);
        final HeldTerm term = terms.remove(stake);
        call(stake, () -> duty.end(term), failure -> holder.onEnded(stake));
    }

    /** Whatever the user's code does, one part of one duty is all that it can hold up. */
    private void call(final Stake stake, final Runnable code, final Consumer<Throwable> then) {
        troubles.onCall(stake.part(), nowNs());
        node.runAside(() -> {
            Throwable thrown = null;
            try {
                code.run();
            } catch (final Throwable e) {
                thrown = e;
                LOGGER.log(Level.WARNING, "duty failed, duty=" + stake.part(), e);
            }
            final Throwable failure = thrown;
            try {
                run(() -> {
                    troubles.onReturn(stake.part(), failure, nowNs());
                    then.accept(failure);
                });
            } catch (final LifecycleException e) {
                // Closed meanwhile: nobody waits for it.
            }
        });
    }

    @Override
    public void onLock(final Stake stake, final boolean isTaken) {
        final HeldTerm term = terms.remove(stake);
        final CompletableFuture<Optional<DutyLock>> result = locks.remove(stake);
        // Null where the answer came before the call was over.
        if (result != null) {
            result.complete(isTaken ? Optional.of(term) : Optional.empty());
        }
    }
}
