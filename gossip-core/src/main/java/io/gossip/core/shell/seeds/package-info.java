/** Discovers seeds from DNS, files and custom sources. */
package io.gossip.core.shell.seeds;
