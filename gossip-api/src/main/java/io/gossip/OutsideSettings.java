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
 * What a node is told from outside of its program: by a file, the environment and system properties, the later of which win. Each name
 * must be known, lest a slip of the finger passes for a default.
 */
final class OutsideSettings {
    /** Names the file. */
    private static final String FILE_VARIABLE = "GOSSIP_CONFIG";

    private static final String FILE_PROPERTY = "gossip.config";

    /** What Kubernetes sets in each container for services whose names begin with {@code gossip}. */
    private static final Pattern OF_A_SERVICE = Pattern.compile(
            "GOSSIP_(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?" + "|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

    private static final Pattern PORT_OF_A_SERVICE = Pattern.compile("GOSSIP_(.*_)?PORT");
    /** With that begins each of {@link GossipKeys}. */
    private static final String KEY = "gossip1:";

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    private final Map<OutsideSetting, Found> found = new EnumMap<>(OutsideSetting.class);
    private final List<String> doubts = new ArrayList<>();
    private final EmptySettings empty = new EmptySettings();

    private record Found(String value, String origin) {}

    /**
     * @param environment of the process
     * @param properties of the system
     * @throws InvalidValueException when the file cannot be read, or there is a name that nobody knows
     */
    OutsideSettings(final Map<String, String> environment, final Map<String, String> properties) {
        final String file = properties.getOrDefault(FILE_PROPERTY, environment.getOrDefault(FILE_VARIABLE, ""));
        if (!file.isBlank()) {
            readFile(file.strip());
        }
        // Sorted, so that of several faults it is always the same that is told.
        new TreeMap<>(environment).forEach(this::addVariable);
        new TreeMap<>(properties).forEach((name, value) -> {
            if (name.startsWith(OutsideSetting.PROPERTY_PREFIX) && !name.equals(FILE_PROPERTY)) {
                addProperty(name, value, "system property " + name);
            }
        });
    }

    /** @return those of this process, by name */
    static Map<String, String> systemProperties() {
        final Map<String, String> properties = new TreeMap<>();
        for (final String name : System.getProperties().stringPropertyNames()) {
            properties.put(name, System.getProperty(name, ""));
        }
        return properties;
    }

    /**
     * @return a sentence for each value that may not be what its writer meant, and is taken as it is: a cluster id that changed without a
     *     word would part a cluster while it is upgraded
     */
    List<String> doubts() {
        return doubts;
    }

    /** {@return the settings that are present without a value} */
    EmptySettings empty() {
        return empty;
    }

    /**
     * Sets all that was found.
     *
     * @throws InvalidValueException when a value cannot be used; the message names setting, value and origin
     */
    void apply(final GossiperBuilder builder) {
        for (final Map.Entry<OutsideSetting, Found> setting : found.entrySet()) {
            final Found told = setting.getValue();
            try {
                setting.getKey().apply(told.value(), builder);
            } catch (final InvalidValueException e) {
                if (told.value().contains(KEY)) {
                    // The words of the cause may show it.
                    throw new InvalidValueException("a key has no place here: put it into a file, and name that by "
                            + OutsideSetting.KEYS.property() + ", "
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
            // Of a malformed path, or of a backslash that begins no character.
            throw new InvalidValueException(
                    "the settings cannot be read, " + FILE_VARIABLE + "='" + PlainText.of(name) + "' cause=" + e, e);
        }
        final Map<String, PropertyEntry> last = new TreeMap<>();
        for (final PropertyEntry entry : entries) {
            final PropertyEntry before = last.put(entry.name(), entry);
            if (before != null) {
                doubt(
                        entry.name(),
                        before.value(),
                        "file " + name + " line " + before.line(),
                        "line " + entry.line() + " sets it again, and counts: remove one of them");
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
                doubt(key, value, origin, "a single backslash is no part of the value: write two, or /");
            }
            addProperty(key, value, origin);
        }
    }

    private void doubt(final String name, final String value, final String origin, final String reason) {
        doubts.add("setting in doubt, " + shown(name, value, origin) + ": " + reason);
    }

    private void addVariable(final String name, final String value) {
        final boolean isOurs = name.startsWith(OutsideSetting.VARIABLE_PREFIX) && !name.equals(FILE_VARIABLE);
        for (final OutsideSetting setting : OutsideSetting.values()) {
            if (setting.variable().equals(name)) {
                add(setting, value, "environment variable " + name);
                return;
            }
            if (setting.variable().equalsIgnoreCase(name)) {
                doubt(name, value, "environment", "it is not read: write the name in capitals");
            }
        }
        if (!isOurs || isOfAService(name, value)) {
            return;
        }
        throw new InvalidValueException("no such setting, " + shown(name, value, "environment") + " known="
                + Arrays.stream(OutsideSetting.values())
                        .map(OutsideSetting::variable)
                        .toList());
    }

    private static boolean isOfAService(final String name, final String value) {
        final boolean isAddress = PORT_OF_A_SERVICE.matcher(name).matches() && value.contains("://");
        return isAddress || OF_A_SERVICE.matcher(name).matches();
    }

    private void addProperty(final String name, final String value, final String origin) {
        for (final OutsideSetting setting : OutsideSetting.values()) {
            if (setting.property().equals(name)) {
                add(setting, value, origin);
                return;
            }
        }
        throw new InvalidValueException("no such setting, " + shown(name, value, origin) + " known="
                + Arrays.stream(OutsideSetting.values())
                        .map(OutsideSetting::property)
                        .toList());
    }

    /** An empty value is none: templates leave such behind. */
    private void add(final OutsideSetting setting, final String value, final String origin) {
        final String trimmed = TextFile.strip(value);
        // Quotes that a shell would take off stay where there is none: in files, and where Docker reads an env file.
        final String bare = QUOTED.matcher(trimmed).matches()
                ? TextFile.strip(trimmed.substring(1, trimmed.length() - 1))
                : trimmed;
        if (bare.isEmpty()) {
            empty.add(setting, origin);
        } else {
            found.put(setting, new Found(bare, origin));
            final String doubt = setting.doubtOrNull(bare);
            if (doubt != null) {
                doubt(setting.property(), bare, origin, doubt);
            }
        }
    }

    /** A key that was put in the wrong place must not come to light by that. */
    private static String shown(final String name, final String value, final String origin) {
        final String veiled = value.contains(KEY) ? "(a key)" : Checks.shown(value);
        return Checks.shown(name) + "='" + veiled + "' from='" + PlainText.of(origin) + "'";
    }
}
