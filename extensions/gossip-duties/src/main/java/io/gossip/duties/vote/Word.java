package io.gossip.duties.vote;

/**
 * What a voter remembers of one part of a duty, and the rules by which it gives its word for it. A word <i>runs</i> until its time is over or
 * it is given back. A part <i>rests</i> for as long as nobody may have it anew, whatever becomes of who has it. Immutable.
 *
 * @param asker who has the last word that was given; 0 for nobody
 * @param term under which
 * @param untilNs when its time is over
 * @param isBack whether it was given back
 * @param top no term up to this one is confirmed anew
 * @param isResting whether there is a rest
 * @param restNs when it is over
 */
record Word(long asker, long term, long untilNs, boolean isBack, long top, boolean isResting, long restNs) {
    /** @return that of a part of which nothing is remembered but that its terms were not above this one */
    static Word none(final long top, final long nowNs) {
        return new Word(0, 0, nowNs, true, top, false, 0);
    }

    /** @return that of a part whose rest others have told of: the word is over, and its asker may go on */
    static Word resting(final long asker, final long term, final long top, final long nowNs, final long restNs) {
        return new Word(asker, term, nowNs, false, Math.max(top, term), true, restNs);
    }

    boolean runs(final long nowNs) {
        return !isBack && untilNs - nowNs > 0;
    }

    boolean rests(final long nowNs) {
        return isResting && restNs - nowNs > 0;
    }

    /** @return how long somebody else has to wait, 0 when not at all */
    long leftNs(final long nowNs) {
        return Math.max(runs(nowNs) ? untilNs - nowNs : 0, rests(nowNs) ? restNs - nowNs : 0);
    }

    /**
     * Somebody asks to have it.
     *
     * @param forNs how long the word lasts
     * @return the word that is given, or null for no
     */
    Word take(final long from, final long asked, final long nowNs, final long forNs) {
        final boolean isThisOne = from == asker && asked == term && runs(nowNs);
        final boolean isTaken = (runs(nowNs) && from != asker) || rests(nowNs) || asked <= top;
        return isTaken && !isThisOne ? null : given(from, asked, nowNs + forNs);
    }

    /**
     * Who has it asks to go on. It may where its word is forgotten or over, too, as long as nobody else has got one.
     *
     * @return the word that is given, or null for no
     */
    Word keep(final long from, final long asked, final long nowNs, final long forNs) {
        final boolean isHis = from == asker;
        if (isHis && asked == term && !isBack) {
            return given(from, asked, nowNs + forNs);
        }
        // Of his own an equal term is one that he has given back, and a lower one a question that was overtaken.
        final boolean isOver = isHis ? asked <= term : runs(nowNs) || rests(nowNs);
        return isOver ? null : given(from, asked, nowNs + forNs);
    }

    /**
     * @param bound the highest term that can have been confirmed: a higher one is not remembered, or it could leave none for others
     * @return the same after it was given back, if it is the word of that term or an earlier one
     */
    Word back(final long from, final long asked, final long bound) {
        final boolean isHis = from == asker && term <= asked;
        final long next = asked > bound ? top : Math.max(top, asked);
        return new Word(asker, term, untilNs, isBack || isHis, next, isResting, restNs);
    }

    /** @return the same, but nobody may have it anew before that time */
    Word withRest(final long untilRestNs) {
        final boolean isLonger = !isResting || untilRestNs - restNs > 0;
        return new Word(asker, term, untilNs, isBack, top, true, isLonger ? untilRestNs : restNs);
    }

    private Word given(final long from, final long asked, final long until) {
        return new Word(from, asked, until, false, Math.max(top, asked), isResting, restNs);
    }
}
