package io.gossip.spring;

import io.gossip.InvalidValueException;
import io.gossip.spi.PlainText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Binds {@code gossip.transport-options}, which is either a map or a list of {@code name=value} pairs. No single Java type binds both.
 * As elsewhere in Spring Boot, the entries of maps are merged, and a list hides the sources below it.
 */
final class TransportOptionBinder {
    private static final ConfigurationPropertyName NAME = ConfigurationPropertyName.of("gossip.transport-options");

    private TransportOptionBinder() {}

    /**
     * Returns the options by name.
     *
     * @throws InvalidValueException if an item of a list is not a pair
     */
    static Map<String, String> bind(final ConfigurableEnvironment environment) {
        final PlaceholdersResolver placeholders = new PropertySourcesPlaceholdersResolver(environment);
        final Map<String, String> options = new TreeMap<>();
        for (final ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            for (final ConfigurationProperty entry : mapEntries(source)) {
                final String value = String.valueOf(placeholders.resolvePlaceholders(entry.getValue()));
                if (!value.isBlank()) {
                    options.putIfAbsent(
                            entry.getName().getLastElement(ConfigurationPropertyName.Form.ORIGINAL), value.strip());
                }
            }
            if (source.getConfigurationProperty(NAME) != null
                    || source.getConfigurationProperty(NAME.append("[0]")) != null) {
                final Binder binder = new Binder(List.of(source), placeholders);
                pairs(binder.bind(NAME, Bindable.listOf(String.class)).orElse(List.of()))
                        .forEach(options::putIfAbsent);
                break;
            }
        }
        return options;
    }

    /** Returns the properties of a source that set one option each. */
    static List<ConfigurationProperty> mapEntries(final ConfigurationPropertySource source) {
        return source instanceof IterableConfigurationPropertySource named
                ? named.stream()
                        .filter(name -> NAME.isParentOf(name) && !name.isNumericIndex(NAME.getNumberOfElements()))
                        .map(source::getConfigurationProperty)
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    private static Map<String, String> pairs(final List<String> items) {
        final Map<String, String> options = new TreeMap<>();
        for (final String item : items) {
            final int equals = item.indexOf('=');
            if (equals > 0) {
                options.put(
                        item.substring(0, equals).strip(),
                        item.substring(equals + 1).strip());
            } else if (!item.isBlank()) {
                throw new InvalidValueException(
                        "must be name=value pairs or a map, gossip.transport-options='" + PlainText.of(item) + "'");
            }
        }
        return options;
    }
}
