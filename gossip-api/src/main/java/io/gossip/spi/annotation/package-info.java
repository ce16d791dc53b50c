/** Annotations that the modules of this project share. */
@NullMarked
package io.gossip.spi.annotation;

import org.jspecify.annotations.NullMarked;
