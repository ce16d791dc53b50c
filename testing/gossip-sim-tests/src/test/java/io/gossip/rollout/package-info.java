/**
 * Plays the manual's procedures in virtual time. An {@code Operator} restarts nodes with other {@code Settings}, while each runs an {@code
 * Application}. {@code SettingTable} says how every setting is changed, and {@code RolloutSwarm} does that during a fault.
 */
package io.gossip.rollout;
