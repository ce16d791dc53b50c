package io.gossip.http;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.ModuleReporter;
import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows that extensions report for the status page, as JSON whose text is safe to display. */
final class ModuleTables implements ModuleReporter.Tables {
    private static final List<ModuleReporter> REPORTERS = ModuleReporter.all();

    private final Map<Key, List<Json>> rows = new HashMap<>();

    private record Key(String table, Optional<NodeId> member) {}

    static ModuleTables read(final GossipStore store) {
        final ModuleTables tables = new ModuleTables();
        REPORTERS.forEach(reporter -> reporter.addRows(store, tables));
        return tables;
    }

    /** Returns whether a key appears in a table, and therefore not among the raw values. */
    static boolean ownsKey(final String key) {
        return REPORTERS.stream().anyMatch(reporter -> reporter.ownsKey(key));
    }

    /** Returns the rows of a table that describe the cluster. */
    List<Json> rows(final String table) {
        return rows.getOrDefault(new Key(table, Optional.empty()), List.of());
    }

    /** Returns the rows of a table that describe one member. */
    List<Json> rows(final String table, final NodeId member) {
        return rows.getOrDefault(new Key(table, Optional.of(member)), List.of());
    }

    @Override
    public ModuleReporter.Row addRow(final String table) {
        return add(new Key(table, Optional.empty()));
    }

    @Override
    public ModuleReporter.Row addRow(final String table, final NodeId member) {
        return add(new Key(table, Optional.of(member)));
    }

    private JsonRow add(final Key key) {
        final Json json = Json.object();
        rows.computeIfAbsent(key, absent -> new ArrayList<>()).add(json);
        return new JsonRow(json);
    }

    private record JsonRow(Json json) implements ModuleReporter.Row {
        @Override
        public JsonRow put(final String column, final String value) {
            json.put(column, PlainText.of(value));
            return this;
        }

        @Override
        public JsonRow put(final String column, final long value) {
            json.put(column, value);
            return this;
        }

        @Override
        public JsonRow put(final String column, final double value) {
            json.put(column, value);
            return this;
        }

        @Override
        public JsonRow put(final String column, final boolean value) {
            json.put(column, value);
            return this;
        }

        @Override
        public JsonRow put(final String column, final List<String> values) {
            json.putTexts(column, values.stream().map(PlainText::of).toList());
            return this;
        }
    }
}
