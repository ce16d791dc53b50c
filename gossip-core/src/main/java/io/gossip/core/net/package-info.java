/** Network code that the transports share: name resolution, send queues, TCP connections and TCP probes. */
package io.gossip.core.net;
