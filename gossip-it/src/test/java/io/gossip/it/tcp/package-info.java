/** The TCP transport under whole nodes in real processes: without UDP, under loss, and behind proxies. */
package io.gossip.it.tcp;
