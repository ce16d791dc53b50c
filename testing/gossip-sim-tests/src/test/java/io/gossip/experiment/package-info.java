/** Simulations of slow members, bad links, distant regions, heavy load and mass failures, with their fixtures. */
package io.gossip.experiment;
