/** The record in which a member publishes its leases, and the reports that are derived from it. */
@NullMarked
package io.gossip.duties.record;

import org.jspecify.annotations.NullMarked;
