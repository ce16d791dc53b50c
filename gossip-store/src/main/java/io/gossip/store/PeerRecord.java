package io.gossip.store;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.store.memory.Memory;

/**
 * A peer's record: the visible view, which any thread reads, and beside it what only the merging thread touches: the
 * numbers of that view, the owner's own word (J), and what is open. A process holds one for each peer, and a simulation
 * as many times as it has nodes, so it has no field that most records do not need most of the time.
 */
final class PeerRecord extends OwnerRecord {
    private static final int NOT_HEARD = -1;

    private long counter;
    private long nonce;
    private long version;

    // By how much the version that the owner itself told last is above the visible one of the same life, if at all. A
    // word
    // of another life, or further above, is unsettled.
    private int heardAhead = NOT_HEARD;

    // Made when first asked for in a life.
    private int lifeTag = KeyedHash.NO_LIFE;

    // Null when nothing is.
    private Unsettled unsettled;

    PeerRecord(final NodeId id, final long ownerHash, final Memory memory) {
        super(id, ownerHash, memory);
    }

    /** @return counter of the visible life, 0 with a nonce of 0 when nothing is visible */
    long counter() {
        return counter;
    }

    long nonce() {
        return nonce;
    }

    /** @return version of the visible view */
    long version() {
        return version;
    }

    /** @return whether it is of no member: for readers only, in no digest or hash */
    boolean isAside() {
        return unsettled != null && unsettled.isAside();
    }

    void isAside(final boolean next) {
        unsettled().isAside(next);
        settle();
    }

    /** @return {@link KeyedHash#ofLife} of what is visible */
    int lifeTag(final KeyedHash hash) {
        if (lifeTag == KeyedHash.NO_LIFE) {
            lifeTag = hash.ofLife(counter, nonce);
        }
        return lifeTag;
    }

    boolean isVisible() {
        return counter != 0 || nonce != 0;
    }

    /** @return below, at or above 0 as the visible life is older than, is, or is newer than that one */
    int compareLife(final long otherCounter, final long otherNonce) {
        return Generation.compare(counter, nonce, otherCounter, otherNonce);
    }

    @Override
    boolean show(final View view) {
        return address() != Memory.NONE && view.wrap(memory(), address());
    }

    /**
     * Records a publish. If the address is that of a new block, it makes that visible and frees the old one. An error is
     * thrown before any of this, and never after an append, which keeps the generation.
     */
    void publish(final long address, final long ofCounter, final long ofNonce, final long ofVersion) {
        final boolean hasHeard = hasHeard();
        final long ofHeardCounter = heardCounter();
        final long ofHeardNonce = heardNonce();
        final long ofHeardVersion = heardVersion();
        if (hasHeard && (ofHeardCounter != ofCounter || ofHeardNonce != ofNonce)) {
            unsettled(); // where the word will be: there may be no memory for it
        }
        final long before = address();
        if (address != before) {
            makeVisible(address);
            if (before != Memory.NONE) {
                memory().free(before);
            }
        }
        if (compareLife(ofCounter, ofNonce) != 0) {
            lifeTag = KeyedHash.NO_LIFE;
        }
        counter = ofCounter;
        nonce = ofNonce;
        version = ofVersion;
        if (hasHeard) {
            keepWord(ofHeardCounter, ofHeardNonce, ofHeardVersion);
        }
        if (unsettled != null) {
            unsettled.onPublish();
            settle();
        }
    }

    /** @return whether there is nothing to say about it but what is visible */
    boolean isSettled() {
        return unsettled == null;
    }

    private Unsettled unsettled() {
        if (unsettled == null) {
            unsettled = new Unsettled();
        }
        return unsettled;
    }

    /** Gives a settled record the unused state that another has returned from {@link #settle}. */
    void unsettle(final Unsettled spare) {
        unsettled = spare;
    }

    /** Drops the unsettled state if it is no longer needed, and returns it. Otherwise returns null. */
    Unsettled settle() {
        final Unsettled state = unsettled;
        if (state == null || !state.isOver()) {
            return null;
        }
        unsettled = null;
        return state;
    }

    /** Returns whether the record is among the {@link UnsettledRecords}. */
    boolean isListed() {
        return unsettled != null && unsettled.isListed();
    }

    void isListed(final boolean next) {
        unsettled.isListed(next);
    }

    /** @return the open stage, or null */
    Stage stage() {
        return unsettled == null ? null : unsettled.stage();
    }

    /** Takes over a stage; the entries of the one before are freed unless it goes on with them. */
    void stage(final Stage next, final boolean isProgress) {
        final Unsettled keeper = unsettled(); // first, since there may be no memory for it
        if (stage() != null && stage().entries() != next.entries()) {
            freeStaged();
        }
        keeper.stage(next, isProgress);
    }

    void dropStage() {
        freeStaged();
        if (unsettled != null) {
            unsettled.dropStage();
        }
    }

    /** Drops a stage that has stopped growing, so that the next transfer starts afresh. */
    void abandonStage() {
        dropStage();
        unsettled.onPublish();
    }

    private void freeStaged() {
        final Stage stage = stage();
        if (stage != null && stage.entries() != Memory.NONE) {
            memory().free(stage.entries());
            stage.entries(Memory.NONE);
        }
    }

    /** The end of a record: nothing is known any more. */
    void end() {
        heardAhead = NOT_HEARD;
        if (unsettled != null) {
            unsettled.heard(0, 0, 0);
        }
        forget();
    }

    /** Rule J, forget: nothing is known any more but the owner's own word. */
    void forget() {
        dropStage();
        countFarBelow(false);
        publish(Memory.NONE, 0, 0, 0);
    }

    int roundsUnpublished() {
        return unsettled == null ? 0 : unsettled.roundsUnpublished();
    }

    int roundsWithoutProgress() {
        return unsettled == null ? 0 : unsettled.roundsWithoutProgress();
    }

    int roundsFarBelow() {
        return unsettled == null ? 0 : unsettled.roundsFarBelow();
    }

    /** A round ends with an open stage. */
    void countStagedRound() {
        unsettled.countStagedRound();
    }

    /** A round ends. Only the word of another life can be far below. */
    void countFarBelow(final boolean isFarBelow) {
        if (unsettled != null) {
            unsettled.countFarBelow(isFarBelow);
        }
    }

    /** Takes the owner's latest word. Direct messages may overtake each other, so within a life the highest counts. */
    void heard(final long ofCounter, final long ofNonce, final long ofVersion) {
        keepWord(ofCounter, ofNonce, Math.max(heardVersion(ofCounter, ofNonce), ofVersion));
        settle();
    }

    private void keepWord(final long ofCounter, final long ofNonce, final long ofVersion) {
        final long ahead = Math.max(0, ofVersion - version);
        if (ahead <= Integer.MAX_VALUE && compareLife(ofCounter, ofNonce) == 0) {
            heardAhead = (int) ahead;
            if (unsettled != null) {
                unsettled.heard(0, 0, 0);
            }
        } else {
            unsettled().heard(ofCounter, ofNonce, ofVersion);
            heardAhead = NOT_HEARD;
        }
    }

    boolean hasHeard() {
        return heardAhead != NOT_HEARD || isWordUnsettled();
    }

    private boolean isWordUnsettled() {
        return unsettled != null && unsettled.hasHeard();
    }

    /** @return the counter of the life that the owner's last word was of, 0 when there was none */
    long heardCounter() {
        return isWordUnsettled() ? unsettled.heardCounter() : heardAhead == NOT_HEARD ? 0 : counter;
    }

    private long heardNonce() {
        return isWordUnsettled() ? unsettled.heardNonce() : heardAhead == NOT_HEARD ? 0 : nonce;
    }

    private long heardVersion() {
        return isWordUnsettled() ? unsettled.heardVersion() : heardAhead == NOT_HEARD ? 0 : version + heardAhead;
    }

    /**
     * @return the version the owner itself told of that life, or the visible one if that is higher; 0 when its last word was
     *     of another one
     */
    long heardVersion(final long ofCounter, final long ofNonce) {
        return ofCounter == heardCounter() && ofNonce == heardNonce() ? heardVersion() : 0;
    }
}
