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
import org.agrona.concurrent.status.CountersReader;

/** Checks the versions of Aeron and Agrona that the application has put on the class path. */
final class AeronVersions {
    static final String SUPPORTED = "1.44 to 1.51 and 1.54";
    /** The version of a library whose version class is missing, for example from a minimised jar. It is not refused. */
    static final String UNKNOWN = "unknown";

    private static final int OLDEST_MINOR = 44;
    private static final int LAST_OLDER_MINOR = 51;
    private static final int NEWEST_MINOR = 54;
    private static final int FIRST_MINOR_WITH_AGRONA_2 = 47;
    private static final int FIRST_MINOR_WITH_SESSION_LIMIT = 45;
    private static final int FIRST_MINOR_WITH_REVOKE = 48;
    /** The system counter whose label states the version of a driver, in Java and in C. */
    private static final int VERSION_COUNTER_ID = 34;

    private static final String VERSION_LABEL = "Aeron software";
    private static final String HOW_TO_SILENCE = "the transport option checkVersion=0 turns this warning off";
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.\\d+");

    private AeronVersions() {}

    /**
     * Checks the libraries that are present.
     *
     * @param needsDriver whether the transport embeds a driver
     * @param warnings receives a message if this version of Aeron has not been tested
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
        if (major > 1 || !isTested(minor)) {
            warnings.accept("this version of Aeron has not been tested, found=" + client + " supported=" + SUPPORTED
                    + "; " + HOW_TO_SILENCE);
        }
    }

    /**
     * Warns of what does not work with a driver that the transport does not run. Such a driver is never refused, because Aeron's client
     * has already accepted its protocol.
     *
     * @param counters the counters of the driver
     */
    static void checkExternalDriver(final CountersReader counters, final Consumer<String> warnings) {
        final String label = counters.getCounterLabel(VERSION_COUNTER_ID);
        final Matcher matcher = VERSION.matcher(label);
        checkExternalDriver(label.startsWith(VERSION_LABEL) && matcher.find() ? matcher.group() : UNKNOWN, warnings);
    }

    static void checkExternalDriver(final String version, final Consumer<String> warnings) {
        final Matcher matcher = VERSION.matcher(version);
        final int minor = matcher.matches() && matcher.group(1).equals("1") ? Integer.parseInt(matcher.group(2)) : -1;
        if (!isTested(minor)) {
            warnings.accept("this version of the media driver has not been tested, found=" + version + " supported="
                    + SUPPORTED + "; " + HOW_TO_SILENCE);
        } else if (minor < FIRST_MINOR_WITH_REVOKE) {
            warnings.accept("the media driver cannot revoke a stalled publication, so it retransmits for as long as the"
                    + " receiver asks"
                    + (minor < FIRST_MINOR_WITH_SESSION_LIMIT ? ", and it cannot limit the sessions of a stream" : "")
                    + ", found=" + version + "; use a driver of version 1." + FIRST_MINOR_WITH_REVOKE + " or later; "
                    + HOW_TO_SILENCE);
        }
    }

    private static boolean isTested(final int minor) {
        return (minor >= OLDEST_MINOR && minor <= LAST_OLDER_MINOR) || minor == NEWEST_MINOR;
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
