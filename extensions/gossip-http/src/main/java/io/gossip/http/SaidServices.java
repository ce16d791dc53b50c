package io.gossip.http;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.NodeValue;
import io.gossip.StoreKey;
import io.gossip.spi.PlainText;
import io.gossip.spi.service.PlaceRecord;
import io.gossip.spi.service.ServiceRecord;
import io.gossip.spi.text.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The services and places of members, as their records tell. Needs the records only, and not the module that writes them. Of very many names
 * the first are shown. One thread.
 */
final class SaidServices {
    private static final int MAX_NAMES = 100;
    private static final int MAX_MEMBERS = 20;
    private static final double PERCENT = 100;

    private final Map<NodeId, List<Json>> services = new HashMap<>();
    private final List<Json> places = new ArrayList<>();

    static SaidServices read(final Gossiper node) {
        final SaidServices said = new SaidServices();
        final Collection<String> keys = new TreeSet<>(node.storeKeys());
        named(keys, ServiceRecord::service, ServiceRecord::key)
                .forEach((name, key) -> node.storeKeyValue(key).values().forEach(one -> said.addService(name, one)));
        named(keys, PlaceRecord::places, PlaceRecord::key)
                .forEach((name, key) -> said.addPlaces(name, node.values(key)));
        return said;
    }

    /** @return whether a key is shown here, and so not among other values */
    static boolean isFor(final String key) {
        return key.startsWith(ServiceRecord.PREFIX) || key.startsWith(PlaceRecord.PREFIX);
    }

    private static <T> Map<String, StoreKey<T>> named(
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
                    // Written by hand: nobody finds a service by it, either.
                }
            }
        }
        return named;
    }

    private void addService(final String name, final NodeValue<ServiceRecord> said) {
        if (said.value().isPresent()) {
            final ServiceRecord record = said.value().get();
            services.computeIfAbsent(said.id(), id -> new ArrayList<>())
                    .add(Json.object()
                            .put("name", PlainText.of(name))
                            .put("up", record.isUp())
                            .put("port", record.port())
                            .put("zone", PlainText.of(record.zone()))
                            .put("version", PlainText.of(record.version())));
        }
    }

    /** Members with the same weight have the same share, and are told in one row. */
    private void addPlaces(final String name, final Map<NodeId, PlaceRecord> members) {
        final Map<Integer, List<String>> byWeight = new TreeMap<>();
        long all = 0;
        for (final Map.Entry<NodeId, PlaceRecord> one : members.entrySet()) {
            final int weight = one.getValue().weight();
            byWeight.computeIfAbsent(-weight, any -> new ArrayList<>())
                    .add(PlainText.of(one.getKey().value()));
            all += weight;
        }
        for (final Map.Entry<Integer, List<String>> one : byWeight.entrySet()) {
            if (places.size() < MAX_NAMES) {
                final List<String> ids = one.getValue();
                places.add(Json.object()
                        .put("name", PlainText.of(name))
                        .put("percent", -one.getKey() * PERCENT / all)
                        .putTexts("members", ids.subList(0, Math.min(MAX_MEMBERS, ids.size())))
                        .put("more", Math.max(0, ids.size() - MAX_MEMBERS)));
            }
        }
    }

    /** @return what a member offers, in the order of names */
    List<Json> of(final NodeId node) {
        return services.getOrDefault(node, List.of());
    }

    /** @return who has which part of the keys, the largest share first */
    List<Json> places() {
        return places;
    }
}
