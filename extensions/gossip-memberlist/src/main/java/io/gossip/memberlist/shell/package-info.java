/** What surrounds a member in a real process: sockets, connections, a clock and one thread. */
package io.gossip.memberlist.shell;
