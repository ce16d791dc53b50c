/** The rules for the names of zones, which the builder shares with the core and the extensions. */
@NullMarked
package io.gossip.spi.name;

import org.jspecify.annotations.NullMarked;
