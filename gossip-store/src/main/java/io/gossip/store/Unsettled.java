package io.gossip.store;

/**
 * What there is to say about a peer's record only while it is not as most are, most of the time: its stage with the counts
 * of rule L; the owner's own word with the count of rule J, if that is of another life than the visible one; and that it
 * is held aside. Merging thread.
 */
final class Unsettled {
    private final Stage stage = new Stage();
    private boolean isStaged;
    // Rounds with an open stage since the last publish: survives replacing the stage.
    private int roundsUnpublished;
    // Rounds since the stage last grew.
    private int roundsWithoutProgress;
    private int roundsFarBelow;
    private long heardCounter;
    private long heardNonce;
    private long heardVersion;
    private boolean isAside;
    private boolean isListed;

    /** @return the open stage, or null */
    Stage stage() {
        return isStaged ? stage : null;
    }

    void stage(final Stage next, final boolean isProgress) {
        stage.copy(next);
        isStaged = true;
        if (isProgress) {
            roundsWithoutProgress = 0;
        }
    }

    void dropStage() {
        isStaged = false;
        roundsWithoutProgress = 0;
    }

    int roundsUnpublished() {
        return roundsUnpublished;
    }

    int roundsWithoutProgress() {
        return roundsWithoutProgress;
    }

    void countStagedRound() {
        roundsUnpublished++;
        roundsWithoutProgress++;
    }

    void onPublish() {
        roundsUnpublished = 0;
    }

    int roundsFarBelow() {
        return roundsFarBelow;
    }

    void countFarBelow(final boolean isFarBelow) {
        roundsFarBelow = isFarBelow ? roundsFarBelow + 1 : 0;
    }

    /** The owner's last word; a life of 0 and 0: there was none, or the record itself says it. */
    void heard(final long counter, final long nonce, final long version) {
        heardCounter = counter;
        heardNonce = nonce;
        heardVersion = version;
    }

    boolean hasHeard() {
        return heardCounter != 0 || heardNonce != 0;
    }

    long heardCounter() {
        return heardCounter;
    }

    long heardNonce() {
        return heardNonce;
    }

    long heardVersion() {
        return heardVersion;
    }

    boolean isAside() {
        return isAside;
    }

    void isAside(final boolean next) {
        isAside = next;
    }

    boolean isListed() {
        return isListed;
    }

    void isListed(final boolean next) {
        isListed = next;
    }

    /** @return whether it says nothing any more that is not so without it */
    boolean isOver() {
        return !isStaged && roundsUnpublished == 0 && roundsFarBelow == 0 && !hasHeard() && !isAside && !isListed;
    }
}
