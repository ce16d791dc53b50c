/** Delivers changes of the membership and of the store to the application's listeners. */
package io.gossip.core.shell.events;
