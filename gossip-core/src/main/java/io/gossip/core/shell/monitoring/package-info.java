/** Publishes counters, health and log lines without blocking the protocol thread. */
package io.gossip.core.shell.monitoring;
