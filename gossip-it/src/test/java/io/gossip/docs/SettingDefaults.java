package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.GossiperConfiguration;
import io.gossip.duties.Duties;
import io.gossip.spi.NodeOperations;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Reads the default of each builder setting from a node that was built with only an id. */
final class SettingDefaults {
    /** The fields whose names differ from those of their settings. */
    private static final Map<String, String> FIELDS = Map.of(
            "configured", "isConfigured",
            "onlooker", "isOnlooker",
            "seeds", "seedSources",
            "keys", "access",
            "keyFile", "access",
            "allowedNetworks", "access",
            "joinerCheck", "access",
            "requireKeys", "areKeysRequired",
            "transportOption", "transportOptions",
            "listener", "listeners");

    private static final List<Object> UNSET =
            List.of("", List.of(), Set.of(), Map.of(), Optional.empty(), OptionalLong.empty(), Duration.ZERO);

    /** Describes the default of each setting without a value, where "none" would mislead. */
    private static final Map<String, String> WHEN_UNSET = Map.of(
            "awaitRecords", "off",
            "leaveAtShutdown", "off",
            "leaveAtClose", "off",
            "allowedNetworks", "all",
            "toleratedPause", "automatic",
            "zone", "automatic",
            "generation", "automatic",
            "advertise", "automatic",
            "transport", "automatic",
            "idleStrategy", "`block`");

    private final Map<String, Object> values = new HashMap<>();

    SettingDefaults() {
        final GossiperBuilder builder = Gossiper.builder().nodeId("a");
        // Some settings take effect in the builder. The node's values replace all others.
        addFields(builder);
        try (Gossiper node = builder.build();
                Duties duties = Duties.of(node, "a")) {
            final Object lifecycle = Hidden.field(node, "lifecycle");
            final GossiperConfiguration configuration =
                    (GossiperConfiguration) Hidden.field(lifecycle, "configuration");
            final NodeOperations operations = (NodeOperations) Hidden.field(lifecycle, "operations");
            addFields(configuration);
            addFields(configuration.node());
            addFields(operations);
            operations.maxByteBudget().ifPresent(rate -> values.put("maxByteBudget", rate));
            values.put("dutyTime", operations.dutyTime().orElse((Duration) Hidden.field(duties, "DEFAULT_TIME")));
        }
        values.put("nodeId", Optional.empty());
    }

    /** {@return the default as the manual shows it, which is never empty} */
    String text(final String setting) {
        final Object value = values.get(FIELDS.getOrDefault(setting, setting));
        assertNotNull(value, "no field holds the default of " + setting + ": add its field to FIELDS");
        return UNSET.contains(value) ? WHEN_UNSET.getOrDefault(setting, "none") : ValueText.of(setting, value);
    }

    private void addFields(final Object source) {
        for (final Field field : source.getClass().getDeclaredFields()) {
            values.put(field.getName(), Hidden.field(source, field.getName()));
        }
    }
}
