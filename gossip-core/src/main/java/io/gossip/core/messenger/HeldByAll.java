package io.gossip.core.messenger;

import io.gossip.NoAnswer;
import io.gossip.NodeId;
import java.util.function.Consumer;

/** Waits until all who were asked hold a version, or one will not say so any more. Protocol thread only. */
final class HeldByAll implements ResponseListener {
    private final Consumer<Boolean> end;
    private int open;
    private boolean areHeld = true;

    /**
     * @param asked how many, from 1
     * @param end called once
     */
    HeldByAll(final int asked, final Consumer<Boolean> end) {
        this.open = asked;
        this.end = end;
    }

    private void close(final boolean isHeld) {
        areHeld &= isHeld;
        if (--open == 0) {
            end.accept(areHeld);
        }
    }

    @Override
    public void onResponse(final NodeId from, final byte[] value) {
        close(true);
    }

    /** Nobody waits for the dead. */
    @Override
    public void onFailure(final NodeId from, final NoAnswer reason, final String detail) {
        close(reason == NoAnswer.FAILED || reason == NoAnswer.LEFT);
    }

    @Override
    public void onAbort(final String cause) {
        close(false);
    }
}
