/**
 * What members of a memberlist cluster send each other, as bytes: msgpack, messages, and the layers around them. Nothing here
 * knows time, sockets or members. Any bytes are harmless: a decoder answers with a verdict or null, and takes no more memory than its limits say.
 */
package io.gossip.memberlist.wire;
