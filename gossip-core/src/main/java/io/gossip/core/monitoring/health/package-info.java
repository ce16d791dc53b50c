/** Checks periodically for problems that no single event shows, and computes the result of {@code health()}. */
package io.gossip.core.monitoring.health;
