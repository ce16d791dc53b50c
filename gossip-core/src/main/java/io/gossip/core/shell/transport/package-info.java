/** Selects and wraps the transport, and reopens it when the node's address changes. */
package io.gossip.core.shell.transport;
