package io.gossip.core.antientropy;

import io.gossip.core.membership.Member;

/** Receives symptoms of a faulty path: a peer answers probes, but records do not get through. Protocol thread only. */
public interface PathDoubts {
    /** Ignores all symptoms. */
    PathDoubts NONE = new PathDoubts() {
        @Override
        public void onLate(final Member peer, final long nowNs) {}

        @Override
        public void onAskedInVain(final Member peer, final long nowNs) {}

        @Override
        public void onFragmented(final Member peer, final long nowNs) {}
    };

    /** Called when a transfer from or to the peer is overdue. */
    void onLate(Member peer, long nowNs);

    /** Called when the peer keeps requesting data that it has already been sent. */
    void onAskedInVain(Member peer, long nowNs);

    /** A large value was exchanged with the peer in several fragments, which also pass a path that would drop a larger record. */
    void onFragmented(Member peer, long nowNs);
}
