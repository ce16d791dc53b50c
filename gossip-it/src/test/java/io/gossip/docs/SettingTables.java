package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.GossiperBuilder;
import io.gossip.NodeConfig;
import io.gossip.Retention;
import io.gossip.StoreLimits;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What can be set of a node, with the defaults of a builder that was told no more than an id. */
final class SettingTables {
    /** Where the manual says more, by setting. */
    private static final Map<String, String> MORE = Map.ofEntries(
            Map.entry("byteBudget", "#bandwidth"),
            Map.entry("configured", "#settings-from-outside"),
            Map.entry("countersFile", "monitoring.md#the-counters-file"),
            Map.entry("durableDirectory", "journal.md"),
            Map.entry("dutyTime", "leases.md"),
            Map.entry("formerClusterId", "journal.md#renaming-a-cluster-and-opening-a-backup"),
            Map.entry("http", "monitoring.md#over-http"),
            Map.entry("idleStrategy", "transports.md#the-low-latency-recipe"),
            Map.entry("intervals", "#timing"),
            Map.entry("joinerCheck", "security.md#who-may-join"),
            Map.entry("keyFile", "security.md"),
            Map.entry("limits", "#store-limits"),
            Map.entry("membershipMode", "quorum.md#managed-or-open"),
            Map.entry("onlooker", "quorum.md#observers"),
            Map.entry("messageLimits", "messages.md#limits"),
            Map.entry("retention", "#retention"),
            Map.entry("seeds", "#seeds"),
            Map.entry("writeLinger", "operations.md#sharing-packets-between-writers"),
            Map.entry("toleratedPause", "#tolerating-pauses"),
            Map.entry("transport", "transports.md"),
            Map.entry("transportProvider", "transport-aeron.md#your-own-aeron-client"),
            Map.entry("voters", "leases.md"),
            Map.entry("zone", "operations.md#members-in-several-regions"));

    private static final Pattern EXTERNAL = Pattern.compile("`(\\w+)`(?:.*The default is (.*?)\\.?$)?");

    private SettingTables() {}

    static Table settings() {
        final Javadoc builder = new Javadoc(GossiperBuilder.class.getName());
        final Javadoc node = new Javadoc(NodeConfig.class.getName());
        final SettingDefaults defaults = new SettingDefaults();
        final Map<String, String> variables = variables();
        final Table table = new Table("setting", "default", "meaning", "variable");
        final List<String> order = new ArrayList<>(builder.names());
        Stream.of(GossiperBuilder.class.getMethods())
                .filter(method -> method.getReturnType() == GossiperBuilder.class)
                .map(Method::getName)
                .distinct()
                .sorted(Comparator.comparingInt(order::indexOf))
                .forEach(name -> {
                    final String text = builder.text(name);
                    table.row(
                            MORE.containsKey(name)
                                    ? "[" + Table.code(name) + "](" + MORE.get(name) + ")"
                                    : Table.code(name),
                            defaults.text(name),
                            text.startsWith("See ") ? node.component("NodeConfig", name) : text,
                            Objects.toString(variables.remove(name), ""));
                });
        assertEquals(Map.of(), variables, "variables without a builder method");
        return table;
    }

    static Table rhythm() {
        return components(
                new Table("setting", "`lan()`", "`wan()`", "`local()`", "`reference()`", "meaning"),
                GossipIntervals.lan(),
                GossipIntervals.wan(),
                GossipIntervals.local(),
                GossipIntervals.reference());
    }

    static Table bounds() {
        return components(new Table("limit", "default", "meaning"), StoreLimits.defaults());
    }

    static Table retention() {
        return components(new Table("setting", "default", "meaning"), Retention.defaults());
    }

    /** Adds a row for each component: its name, its value in each of the records, its meaning. */
    private static Table components(final Table table, final Record... records) {
        final Class<?> type = records[0].getClass();
        final Javadoc javadoc = new Javadoc(type.getName());
        for (final RecordComponent component : type.getRecordComponents()) {
            final String name = component.getName();
            final List<String> cells = new ArrayList<>(List.of(Table.code(name)));
            for (final Record record : records) {
                cells.add(ValueText.of(name, Hidden.call(record, name)));
            }
            cells.add(javadoc.component(type.getSimpleName(), name));
            table.row(cells.toArray(String[]::new));
        }
        return table;
    }

    /** Returns the environment variables by the builder method with which their Javadoc begins. */
    private static Map<String, String> variables() {
        final String type = "io.gossip.ExternalSetting";
        final Javadoc javadoc = new Javadoc(type);
        final Map<String, String> cells = new HashMap<>();
        for (final Enum<?> setting : Hidden.constants(type)) {
            final Matcher text = EXTERNAL.matcher(javadoc.text(setting.name()));
            assertTrue(text.lookingAt(), () -> "the Javadoc names no builder method, setting=" + setting);
            final String variable = Table.code((String) Hidden.call(setting, "variable"));
            final String cell = text.group(2) == null ? variable : variable + " (default: " + text.group(2) + ")";
            cells.merge(text.group(1), cell, (first, next) -> first + ", " + next);
        }
        return cells;
    }
}
