@SuppressWarnings("module") // io.gossip.core is compiled later
module io.gossip.store {
    exports io.gossip.store;
    // Internal packages, for other modules of this project only.
    exports io.gossip.store.file to
            io.gossip.transport.aeron;
    exports io.gossip.store.journal to
            io.gossip.core;

    requires transitive io.gossip.api;
    requires static org.jspecify;

    // BytesMarshallable is in the signature of MarshallableCodec.
    requires transitive chronicle.bytes;

    // What chronicle-core uses without saying so, being an automatic module.
    requires java.logging;
    requires jdk.unsupported;
    requires org.slf4j;
}
