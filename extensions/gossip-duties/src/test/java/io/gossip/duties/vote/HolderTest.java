package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A holder whose voters say what a test wants. */
class HolderTest implements Holder.Effects {
    private static final NodeId SELF = NodeId.of("a");
    private static final NodeId OTHER = NodeId.of("b");
    private static final Duration DUTY_TIME = Duration.ofSeconds(3);
    private static final long EPOCH_MS = 1_700_000_000_000L;

    private final Holder holder =
            new Holder(SELF, DutyTimes.of(DUTY_TIME), List.of(1, 2, 3), new SplittableRandom(1), this);
    private final List<Question> open = new ArrayList<>();
    private final Map<DutyPart, ShardLease> begun = new TreeMap<>();
    private final List<DutyPart> ended = new ArrayList<>();
    private long nowNs;

    private record Question(Ballot ballot, long round, int voter) {}

    @Override
    public void ask(final Ballot ballot, final long round, final int voter) {
        for (int i = 0; i < 3; i++) {
            if (voter < 0 || voter == i) {
                open.add(new Question(ballot, round, i));
            }
        }
    }

    @Override
    public void poll(final long requester, final long number, final int voter) {
        throw new AssertionError("shards do not wait in queues");
    }

    @Override
    public void begin(final ShardLease shard) {
        begun.put(shard.part(), shard);
    }

    @Override
    public void end(final ShardLease shard) {
        ended.add(shard.part());
    }

    private void propose(final Map<String, Integer> duties, final NodeId member) {
        final Map<DutyPart, NodeId> proposed = new TreeMap<>();
        duties.forEach((duty, parts) -> {
            for (int i = 0; i < parts; i++) {
                proposed.put(new DutyPart(duty, i), member);
            }
        });
        holder.shards().review(Map.of(SELF, DutyRecord.NONE), proposed, Set.of(), nowNs, EPOCH_MS);
    }

    private void reply(final Verdict verdict, final Predicate<Question> which) {
        final List<Question> answered = open.stream().filter(which).toList();
        open.removeAll(answered);
        answered.forEach(question ->
                holder.onReply(question.round, question.voter, question.ballot, Reply.of(verdict, 0), nowNs, EPOCH_MS));
    }

    private void take(final Map<String, Integer> duties) {
        duties.forEach(holder.shards()::offer);
        propose(duties, SELF);
        reply(Verdict.YES, question -> question.ballot.kind() == Kind.ACQUIRE);
        begun.values().forEach(shard -> holder.shards().onBegun(shard, false, nowNs));
    }

    private void pass(final Duration time) {
        nowNs += time.toNanos();
        holder.run(nowNs, EPOCH_MS);
    }

    /** Of voters that have forgotten what it has, and are asked for so many parts that it takes two questions. */
    @Test
    void shouldTakeAnAnswerForThosePartsOnlyThatWereAskedFor() {
        take(Map.of("work", 600));
        assertEquals(600, begun.size());
        pass(Duration.ofSeconds(1));
        reply(Verdict.MISMATCH, question -> question.voter < 2);
        final DutyPart first = new DutyPart("work", 0);
        final DutyPart last = new DutyPart("work", 599);
        reply(Verdict.YES, question -> question.ballot.tokens().containsKey(first));
        nowNs += Duration.ofSeconds(2).toNanos();
        assertTrue(begun.get(first).isValid(nowNs));
        assertFalse(begun.get(last).isValid(nowNs), "nobody has confirmed it for longer");
    }

    @Test
    void shouldAskForAThousandDutiesInQuestionsThatFitAMessage() {
        final Map<String, Integer> duties = new TreeMap<>();
        for (int i = 0; i < 1_000; i++) {
            duties.put("ü".repeat(190) + i, 1);
        }
        duties.forEach(holder.shards()::offer);
        propose(duties, SELF);
        for (final Question question : open) {
            assertTrue(question.ballot.toText().getBytes(StandardCharsets.UTF_8).length < 64 << 10);
            final Map<DutyPart, Reply.Refusal> refused = new TreeMap<>();
            question.ballot
                    .tokens()
                    .keySet()
                    .forEach(part -> refused.put(part, new Reply.Refusal(refused.size(), 9, true)));
            final String answer = new Reply(Verdict.YES, 0, 0, refused, 0).toText();
            assertTrue(answer.getBytes(StandardCharsets.UTF_8).length < 64 << 10);
        }
        reply(Verdict.YES, question -> true);
        assertEquals(1_000, begun.size());
    }

    /** As often as it looks: no more than what is kept is asked for. */
    @ParameterizedTest
    @EnumSource(names = {"OTHER_VOTERS", "OTHER_TIME"})
    void shouldAskSeldomWhileSomethingIsSetOtherwiseAtTheVoters(final Verdict verdict) {
        holder.shards().offer("report", 1);
        int asked = 0;
        for (int i = 0; i < 3_000; i++) {
            propose(Map.of("report", 1), SELF);
            asked += open.size();
            reply(verdict, question -> true);
            pass(Duration.ofMillis(1));
        }
        final int questions = asked;
        assertTrue(questions < 40, () -> "questions=" + questions);
    }

    /** The second answer is lost. */
    @Test
    void shouldGiveBackWhatAVoterMayHaveConfirmedWhenItWasAskedAgain() {
        holder.shards().offer("report", 1);
        propose(Map.of("report", 1), SELF);
        pass(Duration.ofMillis(100));
        assertEquals(6, open.size());
        final Question first = open.remove(0);
        holder.onReply(first.round, first.voter, first.ballot, Reply.of(Verdict.STARTING, 0), nowNs, EPOCH_MS);
        final List<Question> lost = List.copyOf(open);
        open.clear();
        lost.forEach(question -> holder.onNoReply(question.round, nowNs));
        assertEquals(
                List.of(0, 1, 2), open.stream().map(question -> question.voter).toList(), "told that nobody has it");
    }

    @Test
    void shouldLeaveAPartToOthersWhenItsEndDoesNotComeBack() {
        holder.shards().handOverTimeout(DUTY_TIME.toNanos());
        take(Map.of("mail", 1, "report", 1));
        open.clear();
        final DutyPart mail = new DutyPart("mail", 0);
        final DutyPart report = new DutyPart("report", 0);
        holder.shards().withdraw("report", nowNs);
        assertEquals(List.of(report), ended);
        for (int i = 0; i < 7; i++) {
            pass(DUTY_TIME.dividedBy(6));
            reply(Verdict.YES, question -> question.ballot.kind() != Kind.RELEASE);
        }
        assertEquals(
                List.of(Set.of(report), Set.of(report), Set.of(report)),
                open.stream().map(question -> question.ballot.tokens().keySet()).toList(),
                "given back");
        assertFalse(begun.get(report).isValid(nowNs));
        assertTrue(begun.get(mail).isValid(nowNs));
        final DutyRecord said = holder.record(nowNs);
        assertEquals(Set.of(mail), said.held().keySet());
        assertEquals(Set.of(report), said.away());
    }

    /** As after a pause of the whole machine by its host, which no clock there shows. */
    @Test
    void shouldStopAtOnceWhenMostVotersSayThatAnotherHasIt() {
        take(Map.of("report", 1));
        final DutyPart report = new DutyPart("report", 0);
        pass(Duration.ofSeconds(1));
        reply(Verdict.MISMATCH, question -> question.ballot.kind() == Kind.RENEW_ALL);
        final Reply taken = new Reply(Verdict.YES, 0, 0, Map.of(report, new Reply.Refusal(2_000, 9, false)), 0);
        for (final Question question : List.copyOf(open).subList(0, 2)) {
            assertTrue(begun.get(report).isValid(nowNs), "one voter alone may have forgotten");
            holder.onReply(question.round, question.voter, question.ballot, taken, nowNs, EPOCH_MS);
        }
        assertFalse(begun.get(report).isValid(nowNs));
        pass(Duration.ZERO);
        assertEquals(List.of(report), ended);
    }

    @Test
    void shouldLoseALockAtOnceWhenMostVotersSayThatAnotherHasIt() {
        final DutyPart job = new DutyPart("job", 0);
        final List<Object> events = new ArrayList<>();
        final LockLease.Request request =
                new LockLease.Request(Duration.ofHours(1).toNanos(), 0, 0, false);
        final LockLease lock = holder.locks().acquire(job, request, new RecordingListener(events), nowNs);
        pass(Duration.ZERO);
        reply(Verdict.YES, question -> true);
        pass(Duration.ofSeconds(1));
        reply(Verdict.MISMATCH, question -> true);
        final Reply taken = new Reply(Verdict.YES, 0, 0, Map.of(job, new Reply.Refusal(2_000, 9, false)), 0);
        for (final Question question : List.copyOf(open)) {
            holder.onReply(question.round, question.voter, question.ballot, taken, nowNs, EPOCH_MS);
        }

        assertFalse(lock.isValid(nowNs));
        assertEquals(List.of(LockLease.Result.ACQUIRED, LockLease.Loss.NOT_RENEWED), events);
    }

    private record RecordingListener(List<Object> events) implements LockLease.Listener {
        @Override
        public void onResult(final LockLease.Result result) {
            events.add(result);
        }

        @Override
        public void onLapsed() {}

        @Override
        public void onLost(final LockLease.Loss loss) {
            events.add(loss);
        }

        @Override
        public void onReleased(final boolean isConfirmed) {}
    }

    /** A voter renews an expired grant, even if another member has held the lease in between. */
    @Test
    void shouldNotReviveAnExpiredLeaseWhenARenewalIsAnsweredLate() {
        take(Map.of("report", 1));
        final ShardLease lease = begun.get(new DutyPart("report", 0));
        pass(Duration.ofSeconds(2));
        reply(Verdict.MISMATCH, question -> question.ballot.kind() == Kind.RENEW_ALL);
        nowNs += Duration.ofSeconds(2).toNanos();
        assertFalse(lease.isValid(nowNs));
        reply(Verdict.YES, question -> question.ballot.kind() == Kind.RENEW);
        assertFalse(lease.isValid(nowNs));
    }

    @Test
    void shouldGoOnForAMomentWhenAnotherIsProposed() {
        take(Map.of("report", 1));
        propose(Map.of("report", 1), OTHER);
        nowNs += Duration.ofMillis(900).toNanos();
        propose(Map.of("report", 1), OTHER);
        assertEquals(List.of(), ended);
        nowNs += Duration.ofMillis(100).toNanos();
        propose(Map.of("report", 1), OTHER);
        assertEquals(List.of(new DutyPart("report", 0)), ended);
    }

    @Test
    void shouldPassOverTermsThatNobodyCanGetAbove() {
        holder.shards().offer("report", 1);
        final DutyPart report = new DutyPart("report", 0);
        final Map<DutyPart, DutyRecord.Held> held =
                Map.of(new DutyPart("mail", 0), new DutyRecord.Held(Long.MAX_VALUE - 1, 0));
        final DutyRecord nonsense = new DutyRecord(Map.of(), Set.of(), held, Map.of(), 0, 0);
        holder.shards().review(Map.of(OTHER, nonsense), Map.of(report, SELF), Set.of(), nowNs, EPOCH_MS);
        assertEquals(EPOCH_MS, open.get(0).ballot.tokens().get(report));
    }

    @Test
    void shouldEndPartsThatTheDutyHasNoMore() {
        take(Map.of("work", 2));
        holder.shards().offer("work", 1);
        propose(Map.of("work", 1), SELF);
        nowNs += Duration.ofSeconds(1).toNanos();
        propose(Map.of("work", 1), SELF);
        assertEquals(List.of(new DutyPart("work", 1)), ended);
    }

    /** Voters of older releases notify again after each withdrawal while this member's previous process is queued. */
    @Test
    void shouldWithdrawOnceASecondWhenNotificationsRepeat() {
        final QueueStatus status = new QueueStatus(0, 1, List.of(new DutyPart("job", 0)));
        for (int i = 0; i < 20; i++) {
            holder.locks().onQueueStatus(status, nowNs, EPOCH_MS);
            pass(Duration.ofMillis(100));
        }

        assertEquals(2 * 3, open.size(), "two withdrawals to three voters");
    }
}
