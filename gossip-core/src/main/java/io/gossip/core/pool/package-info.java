/** Reuses the buffers of large messages, so that they leave no garbage. */
package io.gossip.core.pool;
