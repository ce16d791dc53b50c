/** Sets the seeds and tries of this build's properties, reports its failed tests, and provides folders for media drivers. */
package io.gossip.jqwik;
