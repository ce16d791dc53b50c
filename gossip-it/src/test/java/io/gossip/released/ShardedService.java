package io.gossip.released;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import io.gossip.services.Endpoint;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The part of the {@link LoadProgram} that holds shards and offers a service. It uses only the API of release 7. */
final class ShardedService implements Duty {
    private static final String NAME = "orders";
    private static final int SHARDS = 12;
    private static final StoreKey<String> PROCESS = StoreKey.utf8("process");

    private final Gossiper node;
    private final Duties duties;
    private final Services services;
    private final Path folder;
    private final Set<Integer> held = ConcurrentHashMap.newKeySet();

    /** All members use the same folder, which keeps the last fencing token of each shard. */
    ShardedService(final Gossiper node, final Duties duties, final Path folder) {
        this.node = node;
        this.duties = duties;
        this.folder = folder;
        services = Services.of(node);
    }

    /** Offers the shards, and the service with the id of this process as its version. */
    void offer() {
        final String process = Long.toString(ProcessHandle.current().pid());
        node.updateSelf(PROCESS, process);
        services.offer(NAME, Endpoint.at(8080).version(process));
        duties.offer(NAME, SHARDS, this);
    }

    /** Returns whether this member holds its part of the shards, and the lookups find each shard's holder and each current process. */
    boolean isSettled() {
        final Map<NodeId, String> versions =
                services.instances(NAME).stream().collect(Collectors.toMap(Instance::node, Instance::version));
        return versions.size() == LoadProgram.IDS.size()
                && versions.equals(node.values(PROCESS))
                && services.choose(NAME).isPresent()
                && held.size() == SHARDS / LoadProgram.IDS.size()
                && IntStream.range(0, SHARDS).allMatch(this::hasMatchingHolder);
    }

    private boolean hasMatchingHolder(final int shard) {
        return duties.holder(NAME, shard)
                .filter(holder -> holder.equals(node.nodeId()) == held.contains(shard))
                .isPresent();
    }

    @Override
    public void begin(final Term term) {
        LoadProgram.check(held.add(term.part()), "a shard began twice");
        try (RandomAccessFile lastToken =
                new RandomAccessFile(folder.resolve("shard-" + term.part()).toFile(), "rw")) {
            LoadProgram.storeToken(term, lastToken);
        } catch (final IOException e) {
            LoadProgram.check(false, e.toString());
        }
    }

    @Override
    public void end(final Term term) {
        LoadProgram.check(held.remove(term.part()), "a shard ended that had not begun");
    }
}
