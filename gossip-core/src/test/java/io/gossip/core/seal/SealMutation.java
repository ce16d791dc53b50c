package io.gossip.core.seal;

import io.gossip.spi.Lane;

/** Rules against recorded packets switched off one at a time: each must make {@link RecordedRun} find something. */
enum SealMutation {
    /** Nothing is switched off. */
    NONE(new ReplayRules()),

    /** The reliable lane looks back without limit. */
    OLD_MESSAGES(new ReplayRules() {
        @Override
        boolean isStale(final PeerSession peer, final Lane lane, final long number) {
            return lane == Lane.BEST_EFFORT && super.isStale(peer, lane, number);
        }
    }),

    /** Packets are for whoever gets them, as those of the first releases are. */
    ANY_RECEIVER(new ReplayRules() {
        @Override
        boolean isMisdirected(final Envelope envelope, final Sealer own, final ChallengeNonces asked) {
            return false;
        }
    }),

    /** What came under a key outlasts it. */
    ENDED_KEYS(new ReplayRules() {
        @Override
        boolean hasExpired(final KeyRing.Entry key, final KeyRing ring) {
            return false;
        }
    }),

    /** A sender is wherever a packet of it comes from. */
    ANY_PLACE(new ReplayRules() {
        @Override
        boolean confirmsAddress(final boolean isResponse) {
            return true;
        }
    });

    @SuppressWarnings("ImmutableEnumChecker")
    final ReplayRules rules;

    SealMutation(final ReplayRules rules) {
        this.rules = rules;
    }
}
