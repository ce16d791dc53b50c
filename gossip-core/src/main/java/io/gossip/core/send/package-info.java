/** Assembles outgoing packets, charges them to flow control and hands them to the transport. */
package io.gossip.core.send;
