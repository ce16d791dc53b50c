/** Metric definitions and report formats, shared by the command, the status page and the Micrometer binder. */
package io.gossip.core.monitoring.export;
