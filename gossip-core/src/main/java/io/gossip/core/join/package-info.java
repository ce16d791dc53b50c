/**
 * Joins a cluster through seeds, and reconnects members after a partition.
 * Here are the first contact with seeds and with members believed gone, the check of joiners, and the exchange
 * of whole member tables.
 */
package io.gossip.core.join;
