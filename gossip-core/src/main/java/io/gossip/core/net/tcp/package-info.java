/** Detects the exit of a peer process from a closed or refused TCP connection. */
package io.gossip.core.net.tcp;
