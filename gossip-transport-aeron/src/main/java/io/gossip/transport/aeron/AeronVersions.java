package io.gossip.transport.aeron;

import io.aeron.CommonContext;
import io.aeron.driver.ThreadingMode;
import io.gossip.spi.TransportException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;

/** Checks the versions of Aeron and Agrona that the application has put on the class path. */
final class AeronVersions {
    static final String SUPPORTED = "1.44 to 1.51";
    /** The version of a library whose version class is missing, for example from a minimised jar. It is not refused. */
    static final String UNKNOWN = "unknown";

    private static final int OLDEST_MINOR = 44;
    private static final int NEWEST_MINOR = 51;
    private static final int FIRST_MINOR_WITH_AGRONA_2 = 47;
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.\\d+");

    private AeronVersions() {}

    /**
     * Checks the libraries that are present.
     *
     * @param needsDriver whether the transport embeds a driver
     * @param warnings receives a message if Aeron is newer than the supported versions
     * @throws TransportException when they are not supported
     */
    static void require(final boolean needsDriver, final Consumer<String> warnings) {
        final String client = clientVersion();
        require(client, needsDriver ? driverVersion() : client, hasAgrona2(), warnings);
    }

    static void require(
            final String client, final String driver, final boolean hasAgrona2, final Consumer<String> warnings) {
        final Matcher matcher = VERSION.matcher(client);
        if (!matcher.matches()) {
            return;
        }
        final int major = Integer.parseInt(matcher.group(1));
        final int minor = Integer.parseInt(matcher.group(2));
        if (major < 1 || (major == 1 && minor < OLDEST_MINOR)) {
            throw new TransportException(
                    "this version of Aeron is not supported, found=" + client + " supported=" + SUPPORTED
                            + "; use a supported version, or try this one with the transport option checkVersion=0",
                    null);
        }
        if (!driver.equals(client) && !driver.equals(UNKNOWN)) {
            throw new TransportException(
                    "Aeron's client and driver have different versions, aeron-client=" + client + " aeron-driver="
                            + driver + "; declare both dependencies with the same version",
                    null);
        }
        // This mismatch would otherwise show only when the first packet is sent.
        if (hasAgrona2 != (major > 1 || minor >= FIRST_MINOR_WITH_AGRONA_2)) {
            throw new TransportException(
                    "Aeron needs another major version of Agrona, aeron-client=" + client + " agrona="
                            + (hasAgrona2 ? "2.x needed=1.x" : "1.x needed=2.x")
                            + "; declare the version of Agrona that this Aeron depends on",
                    null);
        }
        if (major > 1 || minor > NEWEST_MINOR) {
            warnings.accept("this version of Aeron has not been tested, found=" + client + " supported=" + SUPPORTED
                    + "; the transport option checkVersion=0 turns this warning off");
        }
    }

    /** Returns whether Agrona is of version 2, without loading a class that needs a JVM flag. */
    static boolean hasAgrona2() {
        return DirectBuffer.class.getResource("UnsafeApi.class") != null;
    }

    /** Explains a class or method that is missing, usually because the version of Agrona is not the one that Aeron was built with. */
    static TransportException incompatible(final LinkageError cause) {
        final String agrona = DirectBuffer.class.getPackage().getImplementationVersion();
        return new TransportException(
                "Aeron does not work with the libraries on the class path, aeron-client=" + clientVersion()
                        + " aeron-driver=" + driverVersion() + " agrona=" + (agrona == null ? UNKNOWN : agrona)
                        + " supported=" + SUPPORTED + " cause=" + cause
                        + "; use a supported version of Aeron and the version of Agrona that it depends on",
                cause);
    }

    private static String clientVersion() {
        try {
            return versionIn(CommonContext.class, "AeronVersion");
        } catch (final LinkageError e) {
            return UNKNOWN;
        }
    }

    private static String driverVersion() {
        try {
            return versionIn(ThreadingMode.class, "MediaDriverVersion");
        } catch (final LinkageError e) {
            return UNKNOWN;
        }
    }

    /**
     * Reads the constant from the class file. The compiler would copy the constant of the version that this module is built with, and
     * loading the class needs aeron-annotations, which Aeron itself runs without.
     */
    private static String versionIn(final Class<?> samePackage, final String className) {
        try (InputStream file = samePackage.getResourceAsStream(className + ".class")) {
            final Matcher matcher =
                    VERSION.matcher(file == null ? "" : new String(file.readAllBytes(), StandardCharsets.ISO_8859_1));
            return matcher.find() ? matcher.group() : UNKNOWN;
        } catch (final IOException e) {
            return UNKNOWN;
        }
    }
}
