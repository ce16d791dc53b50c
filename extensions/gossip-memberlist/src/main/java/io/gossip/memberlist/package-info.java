/**
 * Members of clusters that were not made with this library: those of hashicorp/memberlist ({@link io.gossip.memberlist.MemberlistNode}), of
 * serf ({@link io.gossip.memberlist.SerfNode}), and of the Go library ({@link io.gossip.memberlist.GoNode}). To join is not neutral: what applications do with a member that they do not know is up to them.
 */
package io.gossip.memberlist;
