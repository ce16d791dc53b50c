/** Clocks, entropy, threads and service providers of the process. */
package io.gossip.core.shell.system;
