package io.gossip.store;

import io.gossip.Generation;

/** A generation as a chunk states it. Unlike a {@link Generation}, it may be invalid. */
record ModelGeneration(long counter, long nonce) {
    static final ModelGeneration NONE = new ModelGeneration(0, 0);

    boolean isValid() {
        return counter >= 0 && !equals(NONE);
    }

    boolean isBefore(final ModelGeneration other) {
        return Generation.compare(counter, nonce, other.counter, other.nonce) < 0;
    }
}
