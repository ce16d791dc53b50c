/** What serf builds on memberlist: tags, Lamport times, events, queries, and the intent to leave. */
package io.gossip.memberlist.serf;
