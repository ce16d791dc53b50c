/** Delivers events to the application's listeners through bounded queues. */
package io.gossip.core.shell.events;
