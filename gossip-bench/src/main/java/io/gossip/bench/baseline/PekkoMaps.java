package io.gossip.bench.baseline;

import com.typesafe.config.ConfigFactory;
import io.gossip.bench.workload.Workload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.ORMap;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.protobuf.ReplicatedDataSerializer;

/**
 * One {@code LWWMap} of Pekko Distributed Data for each owner, and the serialized deltas of single writes to them. Unlike a record of the
 * store, such a map allows several writers. The actor system only serves the serializer, and opens no socket.
 */
public final class PekkoMaps implements AutoCloseable {
    private final ActorSystem system =
            ActorSystem.create("bench", ConfigFactory.parseString("pekko.loglevel=OFF, pekko.stdout-loglevel=OFF"));
    private final ReplicatedDataSerializer serializer = new ReplicatedDataSerializer((ExtendedActorSystem) system);
    private final List<LWWMap<String, byte[]>> initial = new ArrayList<>();
    private final List<LWWMap<String, byte[]>> written = new ArrayList<>();
    private final int[] owners;
    private final String[] manifests;
    private final byte[][] deltas;

    /** Creates the records of the {@link Workload}, and deltas that each overwrite a random key of a random owner. */
    public PekkoMaps(final int ownerCount, final int deltaCount) {
        for (int owner = 0; owner < ownerCount; owner++) {
            LWWMap<String, byte[]> map = LWWMap.create();
            for (int key = 0; key < Workload.KEYS; key++) {
                map = map.put(node(owner), Workload.keyName(key), new byte[Workload.VALUE_LENGTH])
                        .resetDelta();
            }
            written.add(map);
            initial.add(replicaOf(map));
        }
        final SplittableRandom random = new SplittableRandom(42);
        owners = random.ints(deltaCount, 0, ownerCount).toArray();
        manifests = new String[deltaCount];
        deltas = new byte[deltaCount][];
        for (int i = 0; i < deltaCount; i++) {
            final byte[] value = new byte[Workload.VALUE_LENGTH];
            random.nextBytes(value);
            final LWWMap<String, byte[]> map =
                    written.get(owners[i]).put(node(owners[i]), Workload.keyName(random.nextInt(Workload.KEYS)), value);
            manifests[i] = serializer.manifest(map.delta().get());
            deltas[i] = serializer.toBinary(map.delta().get());
            written.set(owners[i], map.resetDelta());
        }
    }

    private static SelfUniqueAddress node(final int owner) {
        return new SelfUniqueAddress(
                new UniqueAddress(new Address("pekko", "bench", "127.0.0.1", 7_000 + owner), 1L + owner));
    }

    @SuppressWarnings("unchecked")
    private LWWMap<String, byte[]> replicaOf(final LWWMap<String, byte[]> map) {
        return (LWWMap<String, byte[]>) serializer.fromBinary(serializer.toBinary(map), serializer.manifest(map));
    }

    /** {@return the maps after decoding and merging all deltas} The maps are immutable, so the deltas are new to them in each call. */
    public List<LWWMap<String, byte[]>> merge() {
        final List<LWWMap<String, byte[]>> maps = new ArrayList<>(initial);
        for (int i = 0; i < deltas.length; i++) {
            maps.set(owners[i], maps.get(owners[i]).mergeDelta((ORMap.DeltaOp)
                    serializer.fromBinary(deltas[i], manifests[i])));
        }
        return maps;
    }

    /** {@return the number of values that differ from their owner's after a merge} */
    public int countWrongValues() {
        final List<LWWMap<String, byte[]>> maps = merge();
        int wrong = 0;
        for (int owner = 0; owner < maps.size(); owner++) {
            for (int key = 0; key < Workload.KEYS; key++) {
                final String name = Workload.keyName(key);
                wrong += Arrays.equals(
                                written.get(owner).get(name).get(),
                                maps.get(owner).get(name).get())
                        ? 0
                        : 1;
            }
        }
        return wrong;
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
