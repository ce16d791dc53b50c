/**
 * The statuses of the members and of the quorum, as the application reads them.
 * Here are the member table for all threads, what the application declared, and the statuses, quorum and
 * failure domains that follow from both.
 */
package io.gossip.core.view;
