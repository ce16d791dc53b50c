/** Service discovery ({@link io.gossip.services.Services}) and key placement by consistent hashing ({@link io.gossip.services.Places}). */
@NullMarked
package io.gossip.services;

import org.jspecify.annotations.NullMarked;
