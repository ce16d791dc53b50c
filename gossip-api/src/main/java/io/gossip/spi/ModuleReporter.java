package io.gossip.spi;

import io.gossip.GossipException;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Describes the replicated state of an extension to metrics and to the status page, which do not know its record formats.
 *
 * <p>Reporters are found with {@link ServiceLoader}, so a node reports on every extension that is on its class path, even if the
 * application does not use it. The reporters of duties and services are always present.
 *
 * <p>An implementation is stateless and thread-safe. Peers write the records that it reads, so it skips those
 * that are malformed.
 */
@NullMarked
@SuppressWarnings("exports") // Applications compile without the nullness annotations.
public interface ModuleReporter {
    /**
     * {@return the reporters that the class loader of this library finds}
     *
     * @throws GossipException if one of them cannot be loaded
     */
    static List<ModuleReporter> all() {
        try {
            return ServiceLoader.load(ModuleReporter.class, ModuleReporter.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();
        } catch (final ServiceConfigurationError e) {
            throw new GossipException("a module's reporter cannot be loaded, cause=" + e.getMessage(), e);
        }
    }

    /**
     * {@return whether the extension writes this key} The status page then omits the raw value.
     *
     * @param key the name of a key in the store
     */
    boolean ownsKey(String key);

    /**
     * {@return the current values of the extension's gauges} Every call returns the same gauges, but their series may change.
     *
     * @param store the store of the reporting node
     */
    default List<Gauge> gauges(final GossipStore store) {
        return List.of();
    }

    /**
     * Adds a bounded number of rows to the tables of the status page.
     *
     * @param store the store of the reporting node
     * @param tables receives the rows; valid only during this call
     */
    default void addRows(final GossipStore store, final Tables tables) {}

    /**
     * A metric that rises and falls, with one series for each value of its tag.
     *
     * @param name in lower case with dots, such as {@code gossip.duties}
     * @param unit {@code bytes}, {@code seconds}, or empty for a plain number
     * @param description the help text
     * @param tag the name of the tag that distinguishes the series
     * @param series the current values by the value of the tag
     */
    record Gauge(String name, String unit, String description, String tag, Map<String, Double> series) {
        /** Copies the series in the order of their tags. No argument may be null. */
        public Gauge {
            Arguments.notNull(name, "name");
            Arguments.notNull(unit, "unit");
            Arguments.notNull(description, "description");
            Arguments.notNull(tag, "tag");
            series = Collections.unmodifiableMap(new TreeMap<>(Arguments.notNull(series, "series")));
        }
    }

    /** The tables of the status page. It shows {@code duties}, {@code places} and each member's {@code services}. Not thread-safe. */
    interface Tables {
        /**
         * {@return a new last row that describes the cluster}
         *
         * @param table the name of the table
         */
        Row addRow(String table);

        /**
         * {@return a new last row that describes one member}
         *
         * @param table the name of the table
         * @param member the member
         */
        Row addRow(String table, NodeId member);
    }

    /** A row of a table. Each method appends one column and returns this row. The page sanitises all text. Not thread-safe. */
    interface Row {
        /** Appends a text. */
        Row put(String column, String value);

        /** Appends an integer. */
        Row put(String column, long value);

        /** Appends a number, which must be finite. */
        Row put(String column, double value);

        /** Appends a boolean. */
        Row put(String column, boolean value);

        /** Appends a list of texts. */
        Row put(String column, List<String> values);
    }
}
