/** Reports the state of a node through {@code health()}, the log and metrics. */
package io.gossip.core.monitoring;
