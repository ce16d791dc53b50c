package io.gossip;

import io.gossip.spi.file.SettingLog;
import io.gossip.spi.file.SettingSources;
import io.gossip.spi.file.SettingSources.Entry;
import io.gossip.spi.file.SettingWarnings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the settings from {@link SettingSources} and applies them to a builder. Unknown names are rejected, so that a typo does not
 * silently select a default.
 */
final class ExternalSettings {
    /** The start of a property that sets one option, which is how a YAML map is flattened. */
    private static final String OPTION_PREFIX = ExternalSetting.TRANSPORT_OPTIONS.property() + '.';

    private final Map<ExternalSetting, Entry> found = new EnumMap<>(ExternalSetting.class);
    private final Map<String, String> singleOptions = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final EmptySettings empty = new EmptySettings();

    /** @throws InvalidValueException if the file cannot be read or a name is unknown */
    ExternalSettings(final Map<String, String> environment, final Map<String, String> properties) {
        final SettingSources sources = new SettingSources(environment, properties);
        warnings.addAll(sources.warnings());
        for (final Entry entry : sources.entries()) {
            if (entry.name().startsWith(OPTION_PREFIX)) {
                addOption(entry);
            } else {
                add(settingOf(entry), entry);
            }
        }
        for (final String name : new TreeSet<>(environment.keySet())) {
            for (final ExternalSetting setting : ExternalSetting.values()) {
                if (setting.variable().equalsIgnoreCase(name)
                        && !setting.variable().equals(name)) {
                    warnIf(name, environment.get(name), "environment", "it is ignored: write the name in capitals");
                }
            }
        }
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
        // The builder would repeat some of the warnings, without their source.
        SettingLog.redirect(repeated -> {}, () -> {
            found.forEach((setting, entry) -> apply(setting, entry, builder));
            singleOptions.forEach(builder::transportOption);
            return builder;
        });
    }

    /** Applies one setting from the environment or the system properties of this process, and ignores all others. */
    static void applyOnly(final ExternalSetting setting, final GossiperBuilder builder) {
        final ExternalSettings only = new ExternalSettings(
                Map.of(setting.variable(), System.getenv().getOrDefault(setting.variable(), "")),
                Map.of(setting.property(), System.getProperty(setting.property(), "")));
        only.warnings.forEach(SettingLog::log);
        only.apply(builder);
    }

    private static void apply(final ExternalSetting setting, final Entry entry, final GossiperBuilder builder) {
        try {
            setting.apply(entry.value(), builder);
        } catch (final InvalidValueException e) {
            final String shown = SettingLog.shown(setting.property(), entry.value(), entry.origin());
            if (entry.value().contains(SettingLog.KEY_PREFIX)) {
                // The cause is omitted, because its message may contain the key.
                throw new InvalidValueException(
                        "a setting must not contain a key: store it in a file, and set the file's path in "
                                + ExternalSetting.KEYS.property() + ", " + shown);
            }
            throw new InvalidValueException("cannot be used, " + shown + " cause=" + e.getMessage(), e);
        }
    }

    private static ExternalSetting settingOf(final Entry entry) {
        for (final ExternalSetting setting : ExternalSetting.values()) {
            if (entry.sets(setting.property())) {
                return setting;
            }
        }
        throw new InvalidValueException("no such setting, "
                + SettingLog.shown(entry.name(), entry.value(), entry.isVariable() ? "environment" : entry.origin())
                + " known="
                + Arrays.stream(ExternalSetting.values())
                        .map(entry.isVariable() ? ExternalSetting::variable : ExternalSetting::property)
                        .toList());
    }

    /** An empty value counts as unset, because templates often produce one. */
    private void add(final ExternalSetting setting, final Entry entry) {
        if (entry.value().isEmpty()) {
            empty.add(setting, entry.origin());
            return;
        }
        found.put(setting, entry);
        if (setting == ExternalSetting.TRANSPORT_OPTIONS) {
            // A list replaces the options of earlier sources, in either form.
            singleOptions.clear();
        }
        warnIf(setting.property(), entry.value(), entry.origin(), setting.warningOrNull(entry.value()));
    }

    private void addOption(final Entry entry) {
        if (!entry.value().isEmpty()) {
            singleOptions.put(entry.name().substring(OPTION_PREFIX.length()), entry.value());
            warnIf(entry.name(), entry.value(), entry.origin(), SettingWarnings.warningOrNull(entry.value()));
        }
    }

    private void warnIf(final String name, final String value, final String origin, final String reasonOrNull) {
        if (reasonOrNull != null) {
            warnings.add(SettingLog.warning(SettingLog.shown(name, value, origin), reasonOrNull));
        }
    }
}
