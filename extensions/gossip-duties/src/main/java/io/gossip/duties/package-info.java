/**
 * Who does what: each part of a duty, and each lock, belongs to one member at a time, confirmed by a majority of named voters. {@link
 * io.gossip.duties.Duties} is the way in. Depends on the API of gossip only.
 */
@NullMarked
package io.gossip.duties;

import org.jspecify.annotations.NullMarked;
