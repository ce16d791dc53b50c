/** Support for reports of the command and the status page: JSON, and how members see each other. */
package io.gossip.core.report;
