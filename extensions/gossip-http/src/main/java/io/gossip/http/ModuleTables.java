package io.gossip.http;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.core.report.Json;
import io.gossip.spi.ModuleReporter;
import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows that extensions report for the status page, as JSON whose text is safe to display. */
final class ModuleTables {
    static final ModuleTables EMPTY = new ModuleTables(Map.of());

    private static final List<ModuleReporter> REPORTERS = ModuleReporter.all();

    private final Map<Key, List<Json>> rows;

    private record Key(String table, Optional<NodeId> member) {}

    private ModuleTables(final Map<Key, List<Json>> rows) {
        this.rows = rows;
    }

    static ModuleTables read(final GossipStore store) {
        final Map<Key, List<Json>> rows = new HashMap<>();
        for (final ModuleReporter reporter : REPORTERS) {
            for (final ModuleReporter.Row row : reporter.rows(store)) {
                rows.computeIfAbsent(new Key(row.table(), row.member()), key -> new ArrayList<>())
                        .add(json(row.fields()));
            }
        }
        return new ModuleTables(rows);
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

    private static Json json(final Map<String, Object> fields) {
        final Json json = Json.object();
        fields.forEach((name, value) -> {
            if (value instanceof Boolean flag) {
                json.put(name, flag);
            } else if (value instanceof Double fraction) {
                json.put(name, fraction);
            } else if (value instanceof Number whole) {
                json.put(name, whole.longValue());
            } else if (value instanceof List<?> texts) {
                json.putTexts(name, texts.stream().map(ModuleTables::text).toList());
            } else {
                json.put(name, text(value));
            }
        });
        return json;
    }

    private static String text(final Object value) {
        return PlainText.of(String.valueOf(value));
    }
}
