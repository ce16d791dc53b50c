/** Network code that both transports use: name resolution, send queues and TCP probes. */
package io.gossip.core.net;
