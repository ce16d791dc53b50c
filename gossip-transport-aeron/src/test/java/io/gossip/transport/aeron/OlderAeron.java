package io.gossip.transport.aeron;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One release of each supported minor version before the one that the module is built with. The build copies their jars with -Dlong. */
enum OlderAeron {
    V1_44("1.44.1", "1.21.2"),
    V1_45("1.45.1", "1.22.0"),
    V1_46("1.46.7", "1.23.1"),
    V1_47("1.47.4", "2.0.1"),
    V1_48("1.48.11", "2.2.4"),
    V1_49("1.49.3", "2.3.2"),
    V1_50("1.50.0", "2.4.0"),
    V1_51("1.51.0", "2.4.1");

    private static final Path JARS = Path.of(System.getProperty("basedir", ""), "target", "older-aeron");

    private final String version;
    private final String agronaVersion;

    OlderAeron(final String version, final String agronaVersion) {
        this.version = version;
        this.agronaVersion = agronaVersion;
    }

    String version() {
        return version;
    }

    /** Returns the start of a command that runs a JVM with this Aeron and its Agrona. */
    List<String> java() {
        return javaWith("aeron-client", "aeron-driver", "agrona");
    }

    /** Returns the start of a command that runs a JVM on the tests' class path, with the named libraries replaced. */
    List<String> javaWith(final String... libraries) {
        final Stream<String> older = Stream.of(libraries)
                .map(name -> name + "-" + (name.equals("agrona") ? agronaVersion : version) + ".jar")
                .map(jar -> JARS.resolve(jar).toString());
        final Stream<String> others = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> Stream.of(libraries)
                        .noneMatch(name -> new File(entry).getName().startsWith(name + "-")));
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/" + (agronaVersion.startsWith("1.") ? "sun.nio.ch" : "jdk.internal.misc")
                        + "=ALL-UNNAMED",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Stream.concat(older, others).collect(Collectors.joining(File.pathSeparator)));
    }
}
