/** Tests of the comparison of events and requests. */
package io.gossip.bench.messages;
