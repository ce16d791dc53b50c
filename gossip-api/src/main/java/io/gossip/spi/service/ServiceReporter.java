package io.gossip.spi.service;

import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.NodeValue;
import io.gossip.StoreKey;
import io.gossip.spi.ModuleReporter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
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

    /** Members of one placement that have the same weight, and thus the same percentage of its keys. */
    private record WeightGroup(String placement, double percent, List<String> members) {}

    /** Called by {@link java.util.ServiceLoader}. */
    public ServiceReporter() {}

    @Override
    public boolean ownsKey(final String key) {
        return key.startsWith(ServiceRecord.PREFIX) || key.startsWith(PlaceRecord.PREFIX);
    }

    @Override
    public void addRows(final GossipStore store, final Tables tables) {
        final Collection<String> keys = new TreeSet<>(store.storeKeys());
        byName(keys, ServiceRecord::service, ServiceRecord::key).forEach((name, key) -> {
            for (final NodeValue<ServiceRecord> offer : store.storeKeyValue(key).values()) {
                offer.value().ifPresent(record -> addService(tables, name, offer.id(), record));
            }
        });
        byName(keys, PlaceRecord::places, PlaceRecord::key).entrySet().stream()
                .flatMap(entry -> weightGroups(entry.getKey(), store.values(entry.getValue())).stream())
                .limit(MAX_NAMES)
                .forEachOrdered(group -> addWeightGroup(tables, group));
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

    private static void addService(
            final Tables tables, final String name, final NodeId member, final ServiceRecord record) {
        tables.addRow("services", member)
                .put("name", name)
                .put("up", record.isUp())
                .put("port", record.port())
                .put("zone", record.zone())
                .put("version", record.version());
    }

    private static void addWeightGroup(final Tables tables, final WeightGroup group) {
        final int shown = Math.min(MAX_MEMBERS, group.members().size());
        tables.addRow("places")
                .put("name", group.placement())
                .put("percent", group.percent())
                .put("members", group.members().subList(0, shown))
                .put("more", group.members().size() - shown);
    }

    /** Groups the members of a placement by weight, the largest first. */
    private static List<WeightGroup> weightGroups(final String name, final Map<NodeId, PlaceRecord> members) {
        final Map<Integer, List<String>> byWeight = new TreeMap<>(Comparator.reverseOrder());
        members.forEach((member, record) -> byWeight.computeIfAbsent(record.weight(), weight -> new ArrayList<>())
                .add(member.value()));
        final long total =
                members.values().stream().mapToLong(PlaceRecord::weight).sum();
        final List<WeightGroup> groups = new ArrayList<>();
        byWeight.forEach((weight, ids) -> groups.add(new WeightGroup(name, weight * PERCENT / total, ids)));
        return groups;
    }
}
