/** The counters file, which other processes can read while the node runs, hangs or is dead. */
package io.gossip.core.shell.counters;
