/** Probes, metrics and a page for people, on the server of the JDK. Runs without any JVM flag. */
module io.gossip.http {
    requires io.gossip.core;
    requires jdk.httpserver;
    requires transitive io.gossip.api;

    exports io.gossip.http;

    provides io.gossip.spi.HttpProvider with
            io.gossip.http.JdkHttpProvider;
}
