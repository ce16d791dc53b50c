package io.gossip.duties;

import io.gossip.Answerer;
import io.gossip.spi.ModuleListener;

/** An answerer of the lease protocol. It runs on the node's own threads, because a late reply costs the holder its lease. */
@FunctionalInterface
interface ModuleAnswerer extends Answerer<String, String>, ModuleListener {}
