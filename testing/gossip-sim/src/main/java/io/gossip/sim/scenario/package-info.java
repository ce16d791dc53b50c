/** The scenarios there are, a small class for each kind. They use the stage of {@code experiment} and measure nothing themselves. */
package io.gossip.sim.scenario;
