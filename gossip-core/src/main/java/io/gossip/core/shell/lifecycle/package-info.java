/** Starts and stops a node, runs its protocol thread, and passes calls to that thread. */
package io.gossip.core.shell.lifecycle;
