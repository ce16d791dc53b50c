/** Go's own format for values, as far as members of the Go library use it. */
package io.gossip.memberlist.gob;
