/**
 * Leader election, locks and sharding, built on leases that a majority of named voters grants to one member at a time. The entry point is
 * {@link io.gossip.duties.Duties}. This package depends only on the API of gossip.
 */
@NullMarked
package io.gossip.duties;

import org.jspecify.annotations.NullMarked;
