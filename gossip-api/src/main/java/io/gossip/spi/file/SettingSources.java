package io.gossip.spi.file;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the text of settings from a file, the environment and system properties, in rising order of precedence. Immutable. */
public final class SettingSources {
    /** The start of the name of each property. */
    public static final String PROPERTY_PREFIX = "gossip.";

    /** The start of the name of each environment variable. */
    public static final String VARIABLE_PREFIX = "GOSSIP_";

    /** The variable that holds the path of the settings file. */
    private static final String FILE_VARIABLE = "GOSSIP_CONFIG";

    private static final String FILE_PROPERTY = "gossip.config";

    /** The name under which {@link #withFileText} adds the text of the file. It lacks the prefix of settings. */
    private static final String FILE_TEXT = "text of gossip.config";

    /** The variables that Kubernetes injects for services whose names begin with {@code gossip}. */
    private static final Pattern KUBERNETES_SERVICE_VARIABLE = Pattern.compile(
            "GOSSIP_(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?" + "|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

    private static final Pattern PORT_OF_A_SERVICE = Pattern.compile("GOSSIP_(.*_)?PORT");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    private final List<Entry> entries = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /**
     * A setting as one source gives it.
     *
     * @param name the name of the property or variable, which may be unknown
     * @param value the value without surrounding white space and quotes
     * @param origin describes the source
     * @param isVariable whether the source is the environment
     */
    public record Entry(String name, String value, String origin, boolean isVariable) {
        /** Strips the value. No shell removes the quotes in a properties file or a Docker env file. */
        public Entry {
            Arguments.notNull(name, "name");
            Arguments.notNull(origin, "origin");
            value = TextFile.strip(value);
            if (QUOTED.matcher(value).matches()) {
                value = TextFile.strip(value.substring(1, value.length() - 1));
            }
        }

        /** Returns whether this entry sets the given property, under that name or as its environment variable. */
        public boolean sets(final String property) {
            return name.equals(isVariable ? variableOf(property) : Arguments.notNull(property, "property"));
        }
    }

    /**
     * Reads the sources.
     *
     * @throws InvalidValueException if the file cannot be read
     */
    public SettingSources(final Map<String, String> environment, final Map<String, String> properties) {
        final String file = fileName(environment, properties);
        if (!file.isEmpty()) {
            readFile(file, properties);
        }
        for (final Entry entry : ofProcess(environment, properties)) {
            if (!entry.sets(FILE_PROPERTY)) {
                entries.add(entry);
            }
        }
    }

    /**
     * Reads the settings file, if there is one, and returns the properties with its text added. Sources that are created from the result do
     * not read the file again, so they agree even if it has changed or is a pipe.
     *
     * @throws InvalidValueException if the file cannot be read
     */
    public static Map<String, String> withFileText(
            final Map<String, String> environment, final Map<String, String> properties) {
        final String file = fileName(environment, properties);
        final Map<String, String> result = new TreeMap<>(properties);
        if (!file.isEmpty()) {
            result.put(FILE_TEXT, text(file));
        }
        return result;
    }

    private static String fileName(final Map<String, String> environment, final Map<String, String> properties) {
        final String variable = Arguments.notNull(environment, "environment").getOrDefault(FILE_VARIABLE, "");
        return Arguments.notNull(properties, "properties")
                .getOrDefault(FILE_PROPERTY, variable)
                .strip();
    }

    /** Returns the variables and system properties that are meant for a node, including the name of the file. Reads no file. */
    public static List<Entry> ofProcess(final Map<String, String> environment, final Map<String, String> properties) {
        final List<Entry> found = new ArrayList<>();
        // Sorted, so that the same error is reported each time if there are several.
        new TreeMap<>(Arguments.notNull(environment, "environment")).forEach((name, value) -> {
            if (name.startsWith(VARIABLE_PREFIX) && !isOfAService(name, value)) {
                found.add(new Entry(name, value, "environment variable " + name, true));
            }
        });
        new TreeMap<>(Arguments.notNull(properties, "properties")).forEach((name, value) -> {
            if (name.startsWith(PROPERTY_PREFIX)) {
                found.add(new Entry(name, value, "system property " + name, false));
            }
        });
        return found;
    }

    /** Returns the system properties by name. */
    public static Map<String, String> systemProperties() {
        final Map<String, String> properties = new TreeMap<>();
        for (final String name : System.getProperties().stringPropertyNames()) {
            properties.put(name, System.getProperty(name, ""));
        }
        return properties;
    }

    /** Returns the environment variable for a property, such as {@code GOSSIP_NODE_ID} for {@code gossip.node-id}. */
    private static String variableOf(final String property) {
        return Arguments.notNull(property, "property")
                .toUpperCase(Locale.ROOT)
                .replace('.', '_')
                .replace('-', '_');
    }

    /** Returns all entries. A later one takes precedence. */
    public List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Returns the value of a property that takes precedence. An empty value counts as unset. */
    public Optional<String> value(final String property) {
        Arguments.notNull(property, "property");
        String value = null;
        for (final Entry entry : entries) {
            if (entry.sets(property) && !entry.value().isEmpty()) {
                value = entry.value();
            }
        }
        return Optional.ofNullable(value);
    }

    /** Returns a warning for each likely mistake in the syntax of the file. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private static boolean isOfAService(final String name, final String value) {
        final boolean isAddress = PORT_OF_A_SERVICE.matcher(name).matches() && value.contains("://");
        return isAddress || KUBERNETES_SERVICE_VARIABLE.matcher(name).matches();
    }

    private static String text(final String file) {
        try {
            return TextFile.read(Path.of(file));
        } catch (final IOException | IllegalArgumentException e) {
            throw unreadable(file, e);
        }
    }

    private static InvalidValueException unreadable(final String file, final Exception cause) {
        return new InvalidValueException(
                "the settings cannot be read, " + FILE_VARIABLE + "='" + PlainText.of(file) + "' cause=" + cause,
                cause);
    }

    private void readFile(final String name, final Map<String, String> properties) {
        final String text = properties.containsKey(FILE_TEXT) ? properties.get(FILE_TEXT) : text(name);
        final List<PropertyEntry> all;
        try {
            all = PropertyEntry.readAll(text);
        } catch (final IOException | IllegalArgumentException e) {
            // A Unicode escape is malformed.
            throw unreadable(name, e);
        }
        final Map<String, PropertyEntry> last = new TreeMap<>();
        for (final PropertyEntry entry : all) {
            final PropertyEntry before = last.put(entry.name(), entry);
            if (before != null) {
                warn(before, name, "line " + entry.line() + " sets it again and takes precedence: remove one of them");
            }
        }
        for (final PropertyEntry entry : last.values()) {
            if (!TextFile.isText(entry.name()) || !TextFile.isText(entry.value())) {
                throw new InvalidValueException("not in UTF-8, save the file as UTF-8, " + shown(entry, name));
            }
            if (entry.losesBackslash()) {
                warn(entry, name, "a single backslash is dropped from the value: write two, or use /");
            }
            entries.add(new Entry(entry.name(), entry.value(), origin(entry, name), false));
        }
    }

    private void warn(final PropertyEntry entry, final String file, final String reason) {
        warnings.add(SettingLog.warning(shown(entry, file), reason));
    }

    private static String shown(final PropertyEntry entry, final String file) {
        return SettingLog.shown(entry.name(), entry.value(), origin(entry, file));
    }

    private static String origin(final PropertyEntry entry, final String file) {
        return "file " + file + " line " + entry.line();
    }
}
