package io.gossip.bench.sustained;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.replicatedmap.ReplicatedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Hazelcast members that share a {@code ReplicatedMap}. They join at a fixed port, so they must run in a network namespace. */
final class HazelcastStore implements ReplicatedStore {
    private static final String LOOPBACK = "127.0.0.1";

    private final List<HazelcastInstance> members;
    private final List<ReplicatedMap<Integer, Long>> maps = new ArrayList<>();

    HazelcastStore(final int size) {
        members = Stream.generate(() -> Hazelcast.newHazelcastInstance(config()))
                .limit(size)
                .toList();
        members.forEach(member -> maps.add(member.getReplicatedMap("values")));
    }

    /** Returns the defaults, without usage reports and without the discovery of cloud environments. */
    private static Config config() {
        final Config config = new Config()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.local.localAddress", LOOPBACK)
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.wait.seconds.before.join", "0");
        final JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig()
                .setEnabled(true)
                .addMember(LOOPBACK + ":" + config.getNetworkConfig().getPort());
        return config;
    }

    @Override
    public void put(final int owner, final int key, final long value) {
        maps.get(owner).put(owner * KEYS + key, value);
    }

    @Override
    public long get(final int reader, final int owner, final int key) {
        return Objects.requireNonNullElse(maps.get(reader).get(owner * KEYS + key), 0L);
    }

    @Override
    public void close() {
        members.forEach(member -> member.getLifecycleService().terminate());
    }
}
