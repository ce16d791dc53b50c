package io.gossip.core.antientropy;

import io.gossip.core.membership.Member;

/** Hears of peers that answer probes, and to or from which records do not get. Protocol thread only. */
public interface PathDoubts {
    /** Does not mind. */
    PathDoubts NONE = new PathDoubts() {
        @Override
        public void onLate(final Member peer, final long nowNs) {}

        @Override
        public void onAskedInVain(final Member peer, final long nowNs) {}

        @Override
        public void onFragmented(final Member peer, final long nowNs) {}
    };

    /** Something has been missing here for long, and the peer is one of those who were asked. */
    void onLate(Member peer, long nowNs);

    /** The peer asks again and again for what it was sent. */
    void onAskedInVain(Member peer, long nowNs);

    /** A large value was exchanged with the peer in fragments, which also pass a path that would drop a larger record. */
    void onFragmented(Member peer, long nowNs);
}
