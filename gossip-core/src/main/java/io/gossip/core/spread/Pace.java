package io.gossip.core.spread;

import io.gossip.core.membership.LinkTracker;
import java.util.function.BooleanSupplier;

/**
 * How many bytes a second this node sends at the most: what it always may, and more while something waits and answers come in time. Late
 * answers mean that a link is full, or that a machine is busy. Lost ones mean that only when they are many, since some links always lose
 * packets. Protocol thread only.
 */
final class Pace {
    /** More than an answer waits for a process that is only busy now and then. */
    private static final long LATE_NS = 50_000_000;

    private static final double NS_PER_SECOND = 1e9;
    private static final int ALL = 100;
    private static final int MAX_LATE_PERCENT = 10;
    private static final int MAX_LOST_PERCENT = 40;
    private static final int CAREFUL_STEP = 32;
    /** A tick is idle with less than that part of its bytes. */
    private static final int IDLE_SHARE = 4;
    /** Of fewer answers in a tick no share means anything. */
    private static final int FEWEST = 4;
    /** Longer than full queues keep all answers back. */
    private static final long CROWDED_NS = 1_000_000_000;

    private final Budgets budgets;
    private final long least;
    private final long most;
    private final long tickNs;
    private final BooleanSupplier mayGrow;
    private long rate;
    /** Below what was too much last: from there on it grows slowly. */
    private long careful;
    /**
     * Bytes that may be saved up while it is careful: none after late answers, and a tick's worth more with each idle tick. On busy
     * machines every burst makes answers late, and the next one need not wait for that.
     */
    private long saved;
    /** Whether it last stayed at the least for the sake of others. */
    private boolean isHeldBack;

    private long nextNs = Long.MIN_VALUE;
    /** Whether most answers were late lately, and when that was seen last. */
    private boolean isCrowded;

    private long crowdedNs;
    private boolean isWithheld;
    /** Whether a series lives on what was saved up, and the bytes of all packets since the last change. */
    private boolean isDraining;

    private long spent;
    private int answered;
    private int late;
    private int lost;
    private boolean isAnySilent;

    /**
     * @param budgets what is always allowed, and the most
     * @param mayGrow asked before it allows more than always
     */
    Pace(final Budgets budgets, final BooleanSupplier mayGrow) {
        this.budgets = budgets;
        this.least = budgets.bytesPerSecond();
        this.most = budgets.maxBytesPerSecond();
        this.tickNs = budgets.tickNs();
        this.mayGrow = mayGrow;
        this.rate = least;
        this.careful = most;
        this.saved = budgets.savedBytes();
    }

    /** Something waits for the budget. */
    void onWithheld() {
        isWithheld = true;
    }

    /** A series takes more than the rate, out of what was saved up. It cannot wait: what has piled up fits no packet. */
    void onDraining() {
        isDraining = true;
    }

    /** So many bytes have left. */
    void onSent(final int length) {
        spent += length;
    }

    /**
     * A member has answered.
     *
     * @param link to it
     * @param roundTripNs from the packet to that answer
     * @param lostBefore packets to it since the last answer that got none: of a member that never answers nothing follows for links
     */
    void onAnswered(final LinkTracker link, final long roundTripNs, final int lostBefore) {
        answered++;
        lost += lostBefore;
        final long usualNs = link.isFar() ? link.shortestNs() : 0;
        late += roundTripNs - usualNs > LATE_NS ? 1 : 0;
    }

    /** No answer came in the usual time. */
    void onSilent() {
        isAnySilent = true;
    }

    /** @return whether {@link #rate} or {@link #capacity} is another one from here on */
    boolean tryChange(final long nowNs) {
        if (nowNs < nextNs) {
            return false;
        }
        nextNs = nowNs + tickNs;
        if (answered >= FEWEST && 2 * late > answered) {
            isCrowded = true;
            crowdedNs = nowNs;
        } else {
            isCrowded &= nowNs - crowdedNs < CROWDED_NS;
        }
        final long before = rate;
        final long savedBefore = saved;
        final boolean wasCareful = isCareful();
        if (most > least) {
            change();
        }
        isWithheld = false;
        isDraining = false;
        spent = 0;
        answered = 0;
        late = 0;
        lost = 0;
        isAnySilent = false;
        return rate != before || saved != savedBefore || isCareful() != wasCareful;
    }

    private void change() {
        final int all = answered + lost;
        final boolean isFull =
                all >= FEWEST && (late * ALL > all * MAX_LATE_PERCENT || lost * ALL > all * MAX_LOST_PERCENT);
        // Where older members hold the rate down, a series keeps what is saved up until something really waits.
        final boolean isMoreNeeded = isWithheld || (isDraining && mayGrow.getAsBoolean());
        if (isFull) {
            saved = 0;
            careful = Math.max(least, rate / 2);
            rate = Math.max(least, rate / 2 - rate / CAREFUL_STEP);
        } else if (isMoreNeeded && (answered > 0 || !isAnySilent)) {
            grow();
        } else {
            saveUp();
            rate = Math.max(least, rate - rate / ALL);
            careful = Math.min(most, careful + careful / CAREFUL_STEP);
        }
    }

    /** Not between the waves of a lasting load: a burst on top of that keeps a full link full for seconds. */
    private void saveUp() {
        final long ofTick = budgets.ofTick(0, least);
        if (!isHeldBack && spent < ofTick / IDLE_SHARE) {
            saved = Math.min(budgets.savedBytes(), saved + ofTick);
        }
    }

    private void grow() {
        if (mayGrow.getAsBoolean()) {
            // That older members cannot follow says nothing of links.
            careful = isHeldBack ? most : careful;
            rate = Math.min(most, grown());
            isHeldBack = false;
        } else {
            rate = least;
            // Fresh writes leave half of what is saved up to others, who would take a large half for seconds.
            careful = least;
            saved = 0;
            isHeldBack = true;
        }
    }

    private long grown() {
        // Links have just carried what a series has spent, and answers came in time.
        final long shown =
                isDraining && answered >= FEWEST ? Math.max(rate, (long) (spent * NS_PER_SECOND / tickNs)) : rate;
        return rate < careful ? Math.min(2 * shown, careful) : rate + rate / CAREFUL_STEP;
    }

    /** @return whether links were full, or more was to be sent than it allows, and there has not been calm for long since */
    boolean isCareful() {
        return careful < most;
    }

    /** @return how many bytes packets may save up */
    long capacity(final int packetLimit) {
        return Math.max(saved, budgets.packetCapacity(packetLimit, rate, isCareful()));
    }

    /** @return whether most answers are late: links are full, or all machines busy */
    boolean isCrowded() {
        return isCrowded;
    }

    /** @return what keeps the rate from growing while something waits */
    Bottleneck.Cause cause() {
        if (most == least) {
            return Bottleneck.Cause.BYTE_BUDGET;
        }
        if (!mayGrow.getAsBoolean()) {
            return Bottleneck.Cause.OLDER_MEMBERS;
        }
        // It sinks a little in each tick in which nothing waits.
        return rate > most / 4 * 3 ? Bottleneck.Cause.MAX_BYTE_BUDGET : Bottleneck.Cause.ANSWERS;
    }

    /** @return bytes a second */
    long rate() {
        return rate;
    }
}
