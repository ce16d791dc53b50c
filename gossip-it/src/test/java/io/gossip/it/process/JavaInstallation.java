package io.gossip.it.process;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;

/**
 * A Java that is installed here.
 *
 * @param home its directory
 */
public record JavaInstallation(Path home) {
    /** Flags of a JVM that lives for some seconds: without these it spends them on compiling itself. */
    public static final List<String> SHORT_LIVED =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto", "-XX:-UsePerfData");

    /** @return option of a JVM whose log holds errors only, so that everything on its error stream is a fault */
    public static String errorsOnly() {
        try {
            final Path file = Path.of(JavaInstallation.class
                    .getResource("/errors-only.properties")
                    .toURI());
            return "-Djava.util.logging.config.file=" + file;
        } catch (final URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** @return the one that runs this */
    public static JavaInstallation current() {
        return new JavaInstallation(Path.of(System.getProperty("java.home")));
    }

    /** @return its launcher */
    public String launcher() {
        return home.resolve("bin/java").toString();
    }
}
