package io.gossip.sim.experiment;

import java.time.Duration;

/** What befalls a cluster while it is watched. Keeps nothing of a run, so one object serves any number of them. */
public interface Scenario {
    /** {@return its name as it is typed: lower case, words joined by a dash} */
    String name();

    /** {@return what happens, in words that follow the name} */
    String summary();

    /** {@return how long it goes on unless told otherwise} */
    Duration duration();

    /**
     * {@return how many of them it happens to unless told otherwise, 0 to nodes}
     *
     * @param nodes size of the cluster
     */
    int affected(int nodes);

    /** {@return whether it leaves the cluster as it was, so that something else can happen in it afterwards} */
    default boolean isHarmless() {
        return false;
    }

    /**
     * Lets it happen. All nodes know each other and agree at the beginning; what is not undone at the end stays as it is when the cluster
     * is given time to agree again.
     *
     * @param stage the cluster, and the words for what is measured
     */
    void play(Stage stage);
}
