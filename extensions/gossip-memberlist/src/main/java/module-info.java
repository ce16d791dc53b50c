/** A member of clusters that speak the protocol of hashicorp/memberlist. Runs without any JVM flag. */
module io.gossip.memberlist {
    requires transitive io.gossip.api;

    exports io.gossip.memberlist;
}
