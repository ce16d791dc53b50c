package io.gossip.core.spread;

import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.task.TimedTask;
import io.gossip.spi.Lane;
import io.gossip.store.Replica;
import java.util.ArrayDeque;
import java.util.random.RandomGenerator;

/**
 * Hands fresh writes on by ranges of member hashes: a writer cuts all others into a few parts with equally many members each, and sends
 * the write to one member of each part, which does the same within its part. So each gets one copy, after a few hops, and each hop is
 * {@linkplain OpenShares answered}. Protocol thread only; allocates nothing in steady state.
 */
public final class Shares implements TimedTask {
    /** Who speaks an older schema does not know what a share is. */
    static final int SCHEMA_VERSION = 1;

    static final int MAX_WAYS = 8;
    private static final int MIN_WAYS = 2;
    private static final int MAX_DUTIES = 4_096;
    /** Packets of shares are not much longer, as a rule. */
    private static final int USUAL_LENGTH = 250;
    /** Ticks that it takes to send what may wait. */
    private static final int WAITING_TICKS = 3;
    /** With more than that waiting, everybody may be writing. */
    private static final int MANY_WAITING = 8;

    /** What has waited for the budget for so long is told by ids, with the ticks: those take less room. */
    static final long LATE_NS = 600_000_000;
    /** While that happens there is more to tell than the budget allows, and all that has to wait is told so. */
    private static final long CROWD_NS = 1_000_000_000;
    /** Who has just come may be missing in the tables of others: for so long writes are told by ids, too. */
    private static final long UNSETTLED_NS = 1_000_000_000;

    private final long own;
    private final long ceilingNs;
    private final Outbox outbox;
    private final Rumors rumors;
    private final MemberTable table;
    private final Ring ring;
    private final Ring zones;
    private final RecentVersions recent = new RecentVersions();
    private final HandedOn handedOn = new HandedOn();
    private final OwnBatch batch = new OwnBatch();
    private final Relief relief;
    private final ShareWriter writer;
    private final OpenShares shares;
    private final ArrayDeque<Duty> duties = new ArrayDeque<>();
    private final ArrayDeque<Duty> spares = new ArrayDeque<>();
    /** The newest of the duties that is a write of this node, null for none. */
    private Duty ownDuty;

    private long dutiesNs = NEVER;
    private boolean isWaiting;
    private long crowdedUntilNs = Long.MIN_VALUE;
    private long unsettledUntilNs = Long.MIN_VALUE;

    /**
     * @param table who is there
     * @param own hash of this node
     * @param outbox the way out
     * @param replica where writes are cut
     * @param rumors tells what cannot be handed on
     * @param random draws members and tokens
     * @param ceilingNs longest probe timeout
     */
    public Shares(
            final MemberTable table,
            final long own,
            final Outbox outbox,
            final Replica replica,
            final Rumors rumors,
            final RandomGenerator random,
            final long ceilingNs) {
        this.own = own;
        this.ceilingNs = ceilingNs;
        this.outbox = outbox;
        this.rumors = rumors;
        this.table = table;
        this.ring = new Ring(table, own, false, random, MAX_WAYS);
        this.zones = new Ring(table, own, true, random, MAX_WAYS);
        this.relief = new Relief(table);
        this.writer = new ShareWriter(outbox, replica, recent);
        this.shares = new OpenShares(ring, outbox, writer, rumors, random, ceilingNs);
    }

    /** @return how many may wait: more would be late, so they are told by ids at once */
    private int maxDuties() {
        return (int) Math.min(MAX_DUTIES, WAITING_TICKS * outbox.packetsInATick(USUAL_LENGTH));
    }

    /** @return whether there is anybody to hand on to */
    public boolean hasPeers() {
        return !ring.isEmpty();
    }

    /** Somebody came, or came back, or stands elsewhere in the ring. */
    public void onJoined(final long nowNs) {
        unsettledUntilNs = nowNs + UNSETTLED_NS;
    }

    /** Writes of an owner became visible here, own ones or others'. */
    public void onPublish(
            final long owner, final long fromVersionExclusive, final boolean isNewLife, final long nowNs) {
        // The writes of a batch count as one.
        if (owner != own || isNewLife || !batch.isOpen()) {
            recent.onPublish(owner, fromVersionExclusive, isNewLife, nowNs);
        }
    }

    /** A share has brought the writes after that version. This node may have had some of them, which those in its range lack. */
    public void onShared(final long owner, final long fromVersionExclusive) {
        if (owner != own) {
            recent.onShared(owner, fromVersionExclusive);
        }
    }

    /** @return whether an owner writes often, see {@link RecentVersions#writesOften} */
    public boolean writesOften(final long owner) {
        return recent.writesOften(owner);
    }

    /** An owner is not held any more. */
    public void forget(final long owner) {
        recent.remove(owner);
    }

    /** This node has written: everybody shall have it, beginning with the next {@link #run}, or with the next {@link OwnBatch}. */
    public void spread(final long owner, final long nowNs) {
        if (batch.isEarly(nowNs) && writer.hasRoomForMore(owner)) {
            batch.open();
            return;
        }
        batch.close();
        // An own duty that waits for the budget will take these writes along.
        if (ownDuty == null || !writer.isSeries(owner)) {
            final int before = duties.size();
            add(owner, table.isZoned() ? zones : ring, 0, -1, 0, nowNs);
            ownDuty = duties.size() > before ? duties.peekLast() : ownDuty;
        }
    }

    /** A write has come as a rumor or by a comparison, so the shares of its owner have not got here. */
    public void onUnshared(final long owner, final long nowNs) {
        if (takesOver(owner, nowNs)) {
            add(owner, ring, 0, -1, 0, nowNs);
        }
    }

    /** @return whether this node hands a write of that owner on to all, since the owner needs {@link Relief} */
    boolean takesOver(final long owner, final long nowNs) {
        final Member member = table.findPresent(owner);
        // Writes of the first release are all rumors. Duties that wait are not paid for yet.
        return relief.isNeededBy(member, nowNs)
                && member.knowsSchema(SCHEMA_VERSION)
                && nowNs >= unsettledUntilNs
                && duties.size() < MANY_WAITING
                && outbox.hasPlenty();
    }

    /** Sends the writes that wait for their batch: members hand on nothing of a node that has said good-bye. */
    public void flush(final long nowNs) {
        if (batch.isOpen()) {
            batch.hurry();
            spread(own, nowNs);
            run(nowNs);
        }
    }

    /**
     * A write that is visible here came with a range to hand it on in.
     *
     * @param owner whose
     * @param lifeTag short hash of its life
     * @param version up to which
     * @param isByZone whether the range is one of places, by zones, and not of hashes
     * @param from first one of the range
     * @param to last one of the range
     * @param token with which it came
     * @param nowNs the present
     */
    void handOn(
            final long owner,
            final int lifeTag,
            final long version,
            final boolean isByZone,
            final long from,
            final long to,
            final int token,
            final long nowNs) {
        final boolean isDetour = OpenShares.isDetour(token);
        final Ring order = isByZone ? zones : ring;
        if (handedOn.tryAdd(owner, lifeTag, version, from, to)) {
            add(owner, order, from, to, isDetour ? 1 : 0, nowNs);
        } else if (isDetour && handedOn.tryAdd(owner, lifeTag, ~version, from, to)) {
            // It has gone round: this node could not reach them either.
            add(owner, order, from, to, OpenShares.FIRST_DETOUR, nowNs);
        }
    }

    private void add(
            final long owner, final Ring order, final long from, final long to, final int tries, final long nowNs) {
        final boolean isFull = duties.size() >= maxDuties();
        if (isFull || nowNs < unsettledUntilNs) {
            tellById(owner);
        }
        if (isFull) {
            return;
        }
        final Duty duty = spares.isEmpty() ? new Duty() : spares.pollLast();
        duty.owner = owner;
        duty.ring = order;
        duty.from = from;
        duty.to = to;
        duty.tries = tries;
        duty.fromVersionExclusive = recent.last(owner);
        duty.sinceNs = nowNs;
        duties.addLast(duty);
        dutiesNs = isWaiting ? dutiesNs : nowNs;
    }

    private void tellById(final long owner) {
        rumors.tellById(owner, recent.before(owner));
    }

    /** Tells a member that what it has handed over with that token is here, or asked for. */
    void answer(final Member sender, final int token) {
        shares.bundler.answer(sender, token);
    }

    /** Somebody has the write, and goes on with it in its part. */
    public void onTaken(final Member sender, final Lane lane, final int token, final long nowNs) {
        shares.onTaken(sender, lane, token, nowNs);
    }

    /** @return how long an answer of a member is waited for: where its round trips are not known yet, those of others in this zone stand in */
    public long timeoutNs(final Member member) {
        final boolean isUnknown =
                table.isZoned() && zones.isAbroad(member) && !member.link().isRoundTripKnown();
        return isUnknown ? outbox.waitNs(member, ceilingNs) : shares.timeoutNs(member);
    }

    /** @return how many parts are handed to somebody and not answered */
    int openCount() {
        return shares.size();
    }

    @Override
    public long deadlineNs() {
        final long freshNs = Math.min(dutiesNs, batch.deadlineNs());
        return Math.min(freshNs, Math.min(shares.deadlineNs(), shares.bundler.deadlineNs()));
    }

    @Override
    public void run(final long nowNs) {
        if (batch.deadlineNs() <= nowNs) {
            spread(own, nowNs);
        }
        if (dutiesNs <= nowNs) {
            handOnAll(nowNs);
        }
        shares.run(nowNs);
        shares.bundler.send();
    }

    private void handOnAll(final long nowNs) {
        while (!duties.isEmpty()) {
            if (outbox.affordable(Purpose.IMMEDIATE, 1) == 0) {
                await(nowNs);
                return;
            }
            final Duty duty = duties.pollFirst();
            handOn(duty, nowNs);
            recycle(duty);
        }
        isWaiting = false;
        dutiesNs = NEVER;
    }

    private void recycle(final Duty duty) {
        ownDuty = duty == ownDuty ? null : ownDuty;
        spares.addLast(duty);
    }

    private void await(final long nowNs) {
        if (!isWaiting) {
            isWaiting = true;
            outbox.onWithheld();
        }
        outbox.pace.onWithheld();
        // If so many members write, most writes will be late: telling them by ids only then would cost the budget
        // twice.
        if (duties.size() > MANY_WAITING && ring.count(0, -1) > maxDuties()) {
            crowdedUntilNs = nowNs + CROWD_NS;
        }
        while (!duties.isEmpty() && isLate(duties.peekFirst(), nowNs)) {
            final Duty late = duties.pollFirst();
            crowdedUntilNs = nowNs + CROWD_NS;
            tellById(late.owner);
            recycle(late);
        }
        dutiesNs = nowNs + OpenShares.FLOOR_NS;
    }

    private boolean isLate(final Duty duty, final long nowNs) {
        return nowNs - duty.sinceNs >= (nowNs < crowdedUntilNs ? OpenShares.FLOOR_NS : LATE_NS);
    }

    private void handOn(final Duty duty, final long nowNs) {
        final Ring order = duty.ring;
        duty.isOfSeries = writer.isSeries(duty.owner);
        if (duty.isOfSeries && duty.owner == own) {
            batch.onSent(nowNs);
        }
        if (duty.isOfSeries && !outbox.hasPlenty()) {
            outbox.pace.onDraining();
        }
        final int members = order.count(duty.from, duty.to);
        final int length = duty.isOfSeries || members == 0 ? 0 : writer.length(duty.owner);
        duty.length = length == 0 ? outbox.packetMost() : length;
        if (duty.tries >= OpenShares.FIRST_DETOUR) {
            final Member anybody = order.drawIn(0, -1, order.drawIn(duty.from, duty.to, null));
            if (anybody != null) {
                shares.send(duty, duty.from, duty.to, anybody, nowNs);
            }
            return;
        }
        final int count = order.cut(duty.from, duty.to, duty.isOfSeries ? waysOfSeries() : ways(members, duty.length));
        for (int i = 0; i < count; i++) {
            final Ring.Part part = order.part(i);
            shares.send(duty, part.from, part.to, relay(order, part, nowNs), nowNs);
        }
        tellLeftOut(duty.owner, order, nowNs);
    }

    private Member relay(final Ring order, final Ring.Part part, final long nowNs) {
        final Member drawn = order.draw(part);
        return relief.isNeededBy(drawn, nowNs) ? order.nextOfSchema(part, drawn, Budgets.SCHEMA_VERSION) : drawn;
    }

    /** A series goes on for long, so its owner shall not pay for eight copies. With one way more than the fewest, a lost packet holds fewer up. */
    private int waysOfSeries() {
        return outbox.hasPlenty() ? MIN_WAYS + 1 : MIN_WAYS;
    }

    private int ways(final int members, final int length) {
        if (shares.bundler.hasRoomFor(Math.min(members, MAX_WAYS) * length)) {
            return MAX_WAYS;
        }
        shares.bundler.send();
        return Math.max(MIN_WAYS, Math.min(MAX_WAYS, outbox.affordable(Purpose.IMMEDIATE, length)));
    }

    /** Those who do not know what a share is get one copy, as long as they are few beside those who do. */
    private void tellLeftOut(final long owner, final Ring order, final long nowNs) {
        final int count = order.leftOutCount();
        if (count > MAX_WAYS) {
            rumors.tell(owner, recent.last(owner), nowNs);
        } else if (count > 0 && writer.tryTell(owner)) {
            for (int i = 0; i < count; i++) {
                final Member member = order.leftOut(i);
                outbox.sendPacket(member);
            }
        }
    }
}
