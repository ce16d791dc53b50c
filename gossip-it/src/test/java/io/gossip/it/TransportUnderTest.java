package io.gossip.it;

import io.gossip.GossiperBuilder;
import java.nio.file.Path;
import java.util.List;

/** The transports that the scenarios run over. A scenario knows nothing of them unless it is about one. */
public enum TransportUnderTest {
    UDP("udp", List.of()),
    TCP("tcp", List.of()),
    /** Aeron, each node with a driver of its own. */
    AERON("aeron", List.of("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"));

    /** For {@code @MethodSource}, where a scenario starts many processes: UDP, with {@code -Dlong} also Aeron, and with {@code -Dfull} all. */
    static final String OF_THIS_RUN = "io.gossip.it.TransportUnderTest#ofThisRun";

    private final String transportName;
    private final List<String> jvmFlags;

    TransportUnderTest(final String transportName, final List<String> jvmFlags) {
        this.transportName = transportName;
        this.jvmFlags = jvmFlags;
    }

    static List<TransportUnderTest> ofThisRun() {
        if (LongTests.areFull()) {
            return List.of(values());
        }
        return LongTests.areOn() ? List.of(UDP, AERON) : List.of(UDP);
    }

    /** @return what a node's builder calls it */
    public String transportName() {
        return transportName;
    }

    /** @return flags that a JVM needs to use it */
    public List<String> jvmFlags() {
        return jvmFlags;
    }

    /** Makes a node in this JVM use this transport, with a folder for Aeron's driver. */
    public GossiperBuilder select(final GossiperBuilder builder, final Path drivers) {
        builder.transport(transportName);
        return this == AERON ? builder.transportOption("embeddedDirectory", drivers.toString()) : builder;
    }
}
