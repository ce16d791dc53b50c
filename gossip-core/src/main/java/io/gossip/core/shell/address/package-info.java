/** Resolves host names, and finds the node's own address. */
package io.gossip.core.shell.address;
