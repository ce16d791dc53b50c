package io.gossip;

import io.gossip.spi.PlainText;
import io.gossip.spi.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads settings from a file, the environment and system properties, in rising order of precedence. Unknown names are rejected, so that a
 * typo does not silently select a default.
 */
final class ExternalSettings {
    /** The variable that holds the path of the settings file. */
    private static final String FILE_VARIABLE = "GOSSIP_CONFIG";

    private static final String FILE_PROPERTY = "gossip.config";

    /** The variables that Kubernetes injects for services whose names begin with {@code gossip}. */
    private static final Pattern KUBERNETES_SERVICE_VARIABLE = Pattern.compile(
            "GOSSIP_(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?" + "|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

    private static final Pattern PORT_OF_A_SERVICE = Pattern.compile("GOSSIP_(.*_)?PORT");
    /** The prefix of every {@linkplain GossipKeys encryption key}. */
    private static final String KEY = "gossip1:";

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    private final Map<ExternalSetting, Found> found = new EnumMap<>(ExternalSetting.class);
    private final List<String> warnings = new ArrayList<>();
    private final EmptySettings empty = new EmptySettings();

    private record Found(String value, String origin) {}

    /** @throws InvalidValueException if the file cannot be read or a name is unknown */
    ExternalSettings(final Map<String, String> environment, final Map<String, String> properties) {
        final String file = properties.getOrDefault(FILE_PROPERTY, environment.getOrDefault(FILE_VARIABLE, ""));
        if (!file.isBlank()) {
            readFile(file.strip());
        }
        // Sorted, so that the same error is reported each time if there are several.
        new TreeMap<>(environment).forEach(this::addVariable);
        new TreeMap<>(properties).forEach((name, value) -> {
            if (name.startsWith(ExternalSetting.PROPERTY_PREFIX) && !name.equals(FILE_PROPERTY)) {
                addProperty(name, value, "system property " + name);
            }
        });
    }

    /** Returns the system properties by name. */
    static Map<String, String> systemProperties() {
        final Map<String, String> properties = new TreeMap<>();
        for (final String name : System.getProperties().stringPropertyNames()) {
            properties.put(name, System.getProperty(name, ""));
        }
        return properties;
    }

    /**
     * Returns a warning for each value that is probably a mistake. Such values are used unchanged: silently correcting a cluster id would
     * split the cluster during an upgrade.
     */
    List<String> warnings() {
        return warnings;
    }

    /** {@return the settings that are present without a value} */
    EmptySettings empty() {
        return empty;
    }

    /**
     * Applies the settings to a builder.
     *
     * @throws InvalidValueException if a value is invalid; the message names the setting, the value and its source
     */
    void apply(final GossiperBuilder builder) {
        for (final Map.Entry<ExternalSetting, Found> setting : found.entrySet()) {
            final Found told = setting.getValue();
            try {
                setting.getKey().apply(told.value(), builder);
            } catch (final InvalidValueException e) {
                if (told.value().contains(KEY)) {
                    // The cause is omitted, because its message may contain the key.
                    throw new InvalidValueException(
                            "a setting must not contain a key: store it in a file, and set the file's path in "
                                    + ExternalSetting.KEYS.property() + ", "
                                    + shown(setting.getKey().property(), told.value(), told.origin()));
                }
                throw new InvalidValueException(
                        "cannot be used, " + shown(setting.getKey().property(), told.value(), told.origin()) + " cause="
                                + e.getMessage(),
                        e);
            }
        }
    }

    private void readFile(final String name) {
        final List<PropertyEntry> entries;
        try {
            entries = PropertyEntry.readAll(TextFile.read(Path.of(name)));
        } catch (final IOException | IllegalArgumentException e) {
            // The path or a Unicode escape is malformed.
            throw new InvalidValueException(
                    "the settings cannot be read, " + FILE_VARIABLE + "='" + PlainText.of(name) + "' cause=" + e, e);
        }
        final Map<String, PropertyEntry> last = new TreeMap<>();
        for (final PropertyEntry entry : entries) {
            final PropertyEntry before = last.put(entry.name(), entry);
            if (before != null) {
                warning(
                        entry.name(),
                        before.value(),
                        "file " + name + " line " + before.line(),
                        "line " + entry.line() + " sets it again and takes precedence: remove one of them");
            }
        }
        for (final PropertyEntry entry : last.values()) {
            final String key = entry.name();
            final String value = entry.value();
            final String origin = "file " + name + " line " + entry.line();
            if (!TextFile.isText(key) || !TextFile.isText(value)) {
                throw new InvalidValueException("not in UTF-8, save the file as UTF-8, " + shown(key, value, origin));
            }
            if (entry.losesBackslash()) {
                warning(key, value, origin, "a single backslash is dropped from the value: write two, or use /");
            }
            addProperty(key, value, origin);
        }
    }

    private void warning(final String name, final String value, final String origin, final String reason) {
        warnings.add("setting in doubt, " + shown(name, value, origin) + ": " + reason);
    }

    private void addVariable(final String name, final String value) {
        final boolean isOurs = name.startsWith(ExternalSetting.VARIABLE_PREFIX) && !name.equals(FILE_VARIABLE);
        for (final ExternalSetting setting : ExternalSetting.values()) {
            if (setting.variable().equals(name)) {
                add(setting, value, "environment variable " + name);
                return;
            }
            if (setting.variable().equalsIgnoreCase(name)) {
                warning(name, value, "environment", "it is ignored: write the name in capitals");
            }
        }
        if (!isOurs || isOfAService(name, value)) {
            return;
        }
        throw new InvalidValueException("no such setting, " + shown(name, value, "environment") + " known="
                + Arrays.stream(ExternalSetting.values())
                        .map(ExternalSetting::variable)
                        .toList());
    }

    private static boolean isOfAService(final String name, final String value) {
        final boolean isAddress = PORT_OF_A_SERVICE.matcher(name).matches() && value.contains("://");
        return isAddress || KUBERNETES_SERVICE_VARIABLE.matcher(name).matches();
    }

    private void addProperty(final String name, final String value, final String origin) {
        for (final ExternalSetting setting : ExternalSetting.values()) {
            if (setting.property().equals(name)) {
                add(setting, value, origin);
                return;
            }
        }
        throw new InvalidValueException("no such setting, " + shown(name, value, origin) + " known="
                + Arrays.stream(ExternalSetting.values())
                        .map(ExternalSetting::property)
                        .toList());
    }

    /** An empty value counts as unset, because templates often produce one. */
    private void add(final ExternalSetting setting, final String value, final String origin) {
        final String trimmed = TextFile.strip(value);
        // No shell removes the quotes in a properties file or a Docker env file.
        final String bare = QUOTED.matcher(trimmed).matches()
                ? TextFile.strip(trimmed.substring(1, trimmed.length() - 1))
                : trimmed;
        if (bare.isEmpty()) {
            empty.add(setting, origin);
        } else {
            found.put(setting, new Found(bare, origin));
            final String warning = setting.warningOrNull(bare);
            if (warning != null) {
                warning(setting.property(), bare, origin, warning);
            }
        }
    }

    /** Formats a setting for a message, and hides a value that contains an encryption key. */
    private static String shown(final String name, final String value, final String origin) {
        final String veiled = value.contains(KEY) ? "(a key)" : Checks.shown(value);
        return Checks.shown(name) + "='" + veiled + "' from='" + PlainText.of(origin) + "'";
    }
}
