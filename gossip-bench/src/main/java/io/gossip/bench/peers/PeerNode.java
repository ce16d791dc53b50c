package io.gossip.bench.peers;

import java.time.Duration;

/** A running node of one of the Java libraries, with that library's defaults for a LAN. It lives until its process ends. */
interface PeerNode {
    String LOOPBACK = "127.0.0.1";

    /** Stands for the seed of a cluster's first node. */
    String NO_SEED = "-";

    /** The time after which a broadcast or a request counts as lost. */
    Duration TIMEOUT = Duration.ofSeconds(3);

    /** Receives a node's events when they happen, on any thread. */
    @FunctionalInterface
    interface Listener {
        void onEvent(Event event, String subject);
    }

    /** Returns what another node needs to join this one, as one word. */
    String seed();

    /** Sends a text to all other nodes, without waiting. */
    void broadcast(String text) throws Exception;

    /** Sends a text to one node, which responds with the same text. Does not wait. */
    void request(String target, String text) throws Exception;
}
