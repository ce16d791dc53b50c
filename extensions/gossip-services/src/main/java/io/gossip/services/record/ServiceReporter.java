package io.gossip.services.record;

import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.NodeValue;
import io.gossip.StoreKey;
import io.gossip.spi.ModuleReporter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Reports the services that each member offers, and each member's share of a key placement. */
public final class ServiceReporter implements ModuleReporter {
    private static final int MAX_NAMES = 100;
    private static final int MAX_MEMBERS = 20;
    private static final double PERCENT = 100;

    /** Called by {@link java.util.ServiceLoader}. */
    public ServiceReporter() {}

    @Override
    public boolean ownsKey(final String key) {
        return key.startsWith(ServiceRecord.PREFIX) || key.startsWith(PlaceRecord.PREFIX);
    }

    @Override
    public List<Row> rows(final GossipStore store) {
        final Collection<String> keys = new TreeSet<>(store.storeKeys());
        final List<Row> rows = new ArrayList<>();
        byName(keys, ServiceRecord::service, ServiceRecord::key).forEach((name, key) -> {
            for (final NodeValue<ServiceRecord> offer : store.storeKeyValue(key).values()) {
                offer.value().ifPresent(record -> rows.add(serviceRow(name, offer.id(), record)));
            }
        });
        byName(keys, PlaceRecord::places, PlaceRecord::key).entrySet().stream()
                .flatMap(entry -> placementRows(entry.getKey(), store.values(entry.getValue())).stream())
                .limit(MAX_NAMES)
                .forEach(rows::add);
        return rows;
    }

    /** Returns the first keys of one kind, by the name that each contains. */
    private static <T> Map<String, StoreKey<T>> byName(
            final Collection<String> keys,
            final Function<String, Optional<String>> nameOf,
            final Function<String, StoreKey<T>> keyOf) {
        final Map<String, StoreKey<T>> named = new TreeMap<>();
        for (final String key : keys) {
            final Optional<String> name = nameOf.apply(key);
            if (name.isPresent() && named.size() < MAX_NAMES) {
                try {
                    named.put(name.get(), keyOf.apply(name.get()));
                } catch (final InvalidValueException e) {
                    // This module did not write the key, and no lookup can find it.
                }
            }
        }
        return named;
    }

    private static Row serviceRow(final String name, final NodeId member, final ServiceRecord record) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("up", record.isUp());
        fields.put("port", record.port());
        fields.put("zone", record.zone());
        fields.put("version", record.version());
        return new Row("services", Optional.of(member), fields);
    }

    /** Members with the same weight have the same share and appear in one row. The largest share comes first. */
    private static List<Row> placementRows(final String name, final Map<NodeId, PlaceRecord> members) {
        final Map<Integer, List<String>> byWeight = new TreeMap<>(Comparator.reverseOrder());
        members.forEach((member, record) -> byWeight.computeIfAbsent(record.weight(), weight -> new ArrayList<>())
                .add(member.value()));
        final long total =
                members.values().stream().mapToLong(PlaceRecord::weight).sum();
        final List<Row> rows = new ArrayList<>();
        byWeight.forEach((weight, ids) -> {
            final Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("name", name);
            fields.put("percent", weight * PERCENT / total);
            fields.put("members", ids.subList(0, Math.min(MAX_MEMBERS, ids.size())));
            fields.put("more", Math.max(0, ids.size() - MAX_MEMBERS));
            rows.add(new Row("places", Optional.empty(), fields));
        });
        return rows;
    }
}
