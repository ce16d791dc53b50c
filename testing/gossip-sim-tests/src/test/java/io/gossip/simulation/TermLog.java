package io.gossip.simulation;

import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import java.util.ArrayList;
import java.util.List;

/** Records the terms of one duty on all members. */
final class TermLog implements Duty {
    private final List<Term> terms = new ArrayList<>();
    private int begun;

    @Override
    public void begin(final Term term) {
        terms.add(term);
        begun++;
    }

    @Override
    public void end(final Term term) {
        terms.remove(term);
    }

    /** Returns the number of terms that have begun since the last call. */
    int pollBegun() {
        final int count = begun;
        begun = 0;
        return count;
    }

    long held() {
        return terms.stream().filter(Term::holds).count();
    }
}
