/**
 * Formats and throttles the log of a node. The caller supplies the clock, the thread and the logger.
 *
 * <p>Each kind of line about a member is logged at most once a minute, with the number of suppressed lines. More than 20 lines in a
 * second are summarised in one. An active problem is logged again every minute, or every hour if it may be intentional, as hidden nodes
 * are. Logging begins a second after the start, so as not to delay it.
 */
package io.gossip.core.monitoring.log;
