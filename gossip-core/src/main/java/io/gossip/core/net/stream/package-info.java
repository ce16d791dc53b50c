/**
 * One-way TCP connections that carry frames, and the selector loop that drives them. The UDP transport uses them for its reliable lane,
 * and the TCP transport for both lanes. Only the thread that drives the transport may use these classes, unless a method says otherwise.
 */
package io.gossip.core.net.stream;
