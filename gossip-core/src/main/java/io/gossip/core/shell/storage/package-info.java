/** Restores the node's state from its journal, and writes the journal on a background thread. */
package io.gossip.core.shell.storage;
