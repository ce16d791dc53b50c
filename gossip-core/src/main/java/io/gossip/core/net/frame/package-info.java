/** Encodes and decodes the length-prefixed frames of a TCP connection. It uses no sockets. */
package io.gossip.core.net.frame;
