package io.gossip.architecture;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The modules, what each is made of, what it shows and what it may know. Dependencies point inwards only. */
enum GossipModule {
    API(
            List.of("io.gossip", "io.gossip.spi.."),
            Set.of("io.gossip", "io.gossip.spi"),
            Set.of("org.agrona", "com.fasterxml.jackson.annotation")),
    STORE(
            List.of("io.gossip.store.."),
            Set.of("io.gossip.store"),
            Set.of("chronicle.bytes", "java.logging", "jdk.unsupported", "org.slf4j"),
            API),
    CORE(
            List.of("io.gossip.core.."),
            Set.of(
                    "io.gossip.core.counters",
                    "io.gossip.core.finding",
                    "io.gossip.core.node",
                    "io.gossip.core.probation"),
            Set.of("java.logging", "java.management", "java.naming", "jdk.net"),
            API,
            STORE),
    TRANSPORT_UDP(List.of("io.gossip.transport.udp.."), Set.of("io.gossip.transport.udp"), Set.of(), API, CORE),
    TRANSPORT_TCP(List.of("io.gossip.transport.tcp.."), Set.of(), Set.of(), API, CORE),
    /** The one module that needs a JVM flag, which is Agrona's. */
    TRANSPORT_AERON(
            List.of("io.gossip.transport.aeron.."),
            Set.of("io.gossip.transport.aeron"),
            Set.of("io.aeron.client", "io.aeron.driver"),
            API,
            CORE),
    /** A member of clusters of another protocol; nothing here knows of it. */
    MEMBERLIST(List.of("io.gossip.memberlist.."), Set.of("io.gossip.memberlist"), Set.of(), API),
    DUTIES(
            List.of("io.gossip.duties.."),
            Set.of("io.gossip.duties", "io.gossip.duties.shedlock"),
            Set.of("net.javacrumbs.shedlock.core"),
            API),
    SERVICES(List.of("io.gossip.services.."), Set.of("io.gossip.services"), Set.of(), API),
    GRPC(List.of("io.gossip.grpc.."), Set.of("io.gossip.grpc"), Set.of("io.grpc"), API, SERVICES),
    MICROMETER(List.of("io.gossip.micrometer.."), Set.of("io.gossip.micrometer"), Set.of("micrometer.core"), API, CORE),
    /** On the class path only, as Boot's applications are: it refers to two versions of Spring, one of which is never there. */
    SPRING_BOOT_STARTER(List.of("io.gossip.spring.."), Set.of(), Set.of(), API, DUTIES, MICROMETER, SERVICES),
    /** Probes, metrics and a page on the JDK's own server. */
    HTTP(List.of("io.gossip.http.."), Set.of("io.gossip.http"), Set.of("jdk.httpserver"), API, CORE),
    SIM(
            List.of("io.gossip.sim.."),
            Set.of(
                    "io.gossip.sim",
                    "io.gossip.sim.experiment",
                    "io.gossip.sim.network",
                    "io.gossip.sim.scenario",
                    "io.gossip.sim.swarm",
                    "io.gossip.sim.time",
                    "io.gossip.sim.trace"),
            Set.of(),
            API,
            STORE,
            CORE),
    TESTKIT(
            List.of("io.gossip.testkit.."),
            Set.of(
                    "io.gossip.testkit",
                    "io.gossip.testkit.laws",
                    "io.gossip.testkit.model",
                    "io.gossip.testkit.transport"),
            Set.of("net.jqwik.api", "org.junit.jupiter.api", "org.junit.jupiter.params", "jdk.management"),
            API,
            STORE,
            CORE,
            SIM),
    /** A program, so nothing of it is for users' code. It finds the transports at run time as users' programs do. */
    CLI(List.of("io.gossip.cli.."), Set.of(), Set.of("info.picocli", "java.logging"), API, CORE, DUTIES, SIM),
    /** A tool that looks into packages which are not exported, so it lives on the class path only. */
    BENCH(
            List.of("io.gossip.bench.."),
            Set.of(),
            Set.of(),
            API,
            STORE,
            CORE,
            TRANSPORT_UDP,
            TRANSPORT_TCP,
            TRANSPORT_AERON,
            SIM,
            DUTIES,
            SERVICES),
    /** Races of the store, for jcstress, which is no module. */
    STRESS(List.of("io.gossip.stress.."), Set.of(), Set.of(), API, STORE);

    private final List<String> packages;
    private final Set<String> exports;
    private final Set<String> libraries;
    private final List<GossipModule> reads;

    GossipModule(
            final List<String> packages,
            final Set<String> exports,
            final Set<String> libraries,
            final GossipModule... reads) {
        this.packages = packages;
        this.exports = exports;
        this.libraries = libraries;
        this.reads = List.of(reads);
    }

    String moduleName() {
        return "io.gossip." + name().toLowerCase(Locale.ROOT).replace('_', '.');
    }

    String artifactId() {
        return "gossip-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Patterns of the packages that the module is made of; {@code ..} at the end takes in all packages below. */
    String[] packages() {
        return packages.toArray(String[]::new);
    }

    /** All packages that users see, once they exist. */
    Set<String> exports() {
        return exports;
    }

    /** Names of the modules that this one may require, besides those of the JDK's base and of gossip. */
    Set<String> libraries() {
        return libraries;
    }

    /** Whether users' code depends on it. */
    boolean isLibrary() {
        return this != CLI && isPublished();
    }

    /** Whether others than this build get it. */
    boolean isPublished() {
        return this != BENCH && this != STRESS;
    }

    /** Those with a descriptor: a module that nobody else gets needs none. */
    static Stream<GossipModule> onModulePath() {
        return Stream.of(values()).filter(module -> module.isPublished() && module != SPRING_BOOT_STARTER);
    }

    List<GossipModule> reads() {
        return reads;
    }

    /** Patterns of all packages that the module's classes may depend on. */
    String[] allowedPackages() {
        final List<String> allowed = new ArrayList<>(List.of("java..", "org.agrona..", "org.jspecify.annotations"));
        allowed.addAll(packages);
        if (this == TRANSPORT_UDP || this == TRANSPORT_TCP || this == TRANSPORT_AERON) {
            // A transport shares network and file code with the core, but knows nothing of the protocol.
            allowed.addAll(API.packages);
            allowed.addAll(List.of("io.gossip.core.net..", "io.gossip.store.file"));
        } else {
            reads.forEach(module -> allowed.addAll(module.packages));
        }
        if (this == API) {
            allowed.add("com.fasterxml.jackson.annotation");
        }
        if (this == STORE) {
            allowed.add("net.openhft.chronicle..");
        }
        if (this == CORE) {
            allowed.addAll(List.of("javax.crypto..", "javax.management..", "javax.naming..", "jdk.net"));
        }
        if (this == TESTKIT) {
            allowed.addAll(List.of("net.jqwik..", "org.junit..", "com.sun.management"));
        } else if (this == TRANSPORT_AERON) {
            allowed.add("io.aeron..");
        } else if (this == MEMBERLIST) {
            allowed.add("javax.crypto..");
        } else if (this == DUTIES) {
            allowed.add("net.javacrumbs.shedlock.core");
        } else if (this == GRPC) {
            allowed.add("io.grpc");
        } else if (this == MICROMETER) {
            allowed.add("io.micrometer.core..");
        } else if (this == SPRING_BOOT_STARTER) {
            allowed.addAll(List.of("org.springframework..", "net.javacrumbs.shedlock.core", "reactor.core.publisher"));
        } else if (this == HTTP) {
            allowed.add("com.sun.net.httpserver");
        } else if (this == CLI) {
            allowed.add("picocli..");
        } else if (this == BENCH) {
            allowed.addAll(List.of("picocli..", "org.openjdk.jmh..", "com.fasterxml.jackson..", "com.sun.management"));
            allowed.addAll(List.of("io.aeron..", "org.HdrHistogram..", "javax.crypto.."));
            allowed.addAll(List.of("org.jgroups..", "com.hazelcast..", "io.scalecube..", "reactor.core.."));
            allowed.addAll(List.of("org.apache.curator..", "org.apache.pekko..", "com.typesafe.config", "scala.."));
        } else if (this == STRESS) {
            allowed.add("org.openjdk.jcstress..");
        }
        return allowed.toArray(String[]::new);
    }

    Path directory() {
        final String parent = switch (this) {
            case DUTIES, SERVICES, GRPC, HTTP, MICROMETER, SPRING_BOOT_STARTER, MEMBERLIST -> "extensions";
            case SIM, TESTKIT, STRESS -> "testing";
            default -> "";
        };
        return root().resolve(parent).resolve(artifactId());
    }

    /** The directory of the whole build; surefire runs each module's tests in the module's own. */
    static Path root() {
        return Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent();
    }
}
