/** The records in which a member publishes its services and placement weights, and the reports that are derived from them. */
@NullMarked
package io.gossip.services.record;

import org.jspecify.annotations.NullMarked;
