/** Real processes that write, publish and ask through a seeded sequence of faults. */
package io.gossip.it.soak;
