/** Locks for <a href="https://github.com/lukas-krecan/ShedLock">ShedLock</a>, which the application brings along. */
@NullMarked
package io.gossip.duties.shedlock;

import org.jspecify.annotations.NullMarked;
