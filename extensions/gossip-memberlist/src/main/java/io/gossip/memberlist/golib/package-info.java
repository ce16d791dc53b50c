/** A node of the Go library's cluster: what that library builds on memberlist, over a store of this one. */
package io.gossip.memberlist.golib;
