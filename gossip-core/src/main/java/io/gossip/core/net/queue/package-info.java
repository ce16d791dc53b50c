/** Byte queues for partly sent and partly received messages, with one memory limit for all of them. */
package io.gossip.core.net.queue;
