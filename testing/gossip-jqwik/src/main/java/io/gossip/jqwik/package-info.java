/** Sets the seeds and tries of this build's properties, and reports its failed tests. */
package io.gossip.jqwik;
