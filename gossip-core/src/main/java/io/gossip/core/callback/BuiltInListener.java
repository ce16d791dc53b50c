package io.gossip.core.callback;

import io.gossip.spi.ModuleListener;

/** Marks an answerer that every node has and that is seldom called. No thread is kept for it, so that an idle node needs only one. */
public interface BuiltInListener extends ModuleListener {}
