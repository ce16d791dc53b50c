package io.gossip.bench.peers;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** An event that a node reports to the launcher, as a line {@code EVENT NODE SUBJECT TIME}. */
enum Event {
    /** The node is running. The subject is the seed through which other nodes can join it. */
    STARTED,
    /** The subject is the version of the node's library. */
    VERSION,
    /** The subject is the total time of the JIT compiler in the node's process, in milliseconds. */
    COMPILED,
    /** The node has added the subject to its members. */
    JOINED,
    /** The node has removed the subject from its members, or marked it as failed. */
    FAILED,
    /** The node is about to send the subject as a broadcast or a request. */
    SENT,
    /** The node has received the subject as a broadcast or a response. */
    RECEIVED;

    /** Returns the time for an event. Only the wall clock is comparable between Java and Go processes. */
    static long nowNs() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    }
}
