/** The bounded list of the node's own problems, which {@code health()}, the log and the command read. */
package io.gossip.core.finding;
