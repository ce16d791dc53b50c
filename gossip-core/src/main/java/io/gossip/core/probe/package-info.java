/**
 * Checks whether members are alive (SWIM with Lifeguard). Start reading at {@code FailureDetector}, which lists the classes that detect a
 * failure. Four other classes send or answer pings: {@code AddressValidator} verifies a node that joins, returns or moves; {@code DownReportTracker}
 * questions members that report this node as down; {@code Pinger} pings on behalf of the application and other packages; and
 * {@code Responder} answers all pings and relays indirect probes. {@code PingKind} routes each ack to the class that sent the ping.
 */
package io.gossip.core.probe;
