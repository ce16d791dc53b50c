/** Calls application code: listeners, codecs and the logger. */
package io.gossip.core.callback;
