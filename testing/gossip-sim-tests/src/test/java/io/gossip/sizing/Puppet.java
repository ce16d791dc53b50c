package io.gossip.sizing;

import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.service.PlaceRecord;
import io.gossip.store.ChunkSink;
import io.gossip.store.EntryKind;
import io.gossip.store.KeyedHash;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The identity and the record of one scripted member. It offers a service, owns keys of a placement, holds shards and reports its load. */
final class Puppet {
    static final String SERVICE = "web";
    static final String PLACEMENT = "cache";
    static final String DUTY = "orders";
    static final String LOAD = "load";

    private static final List<String> KEYS =
            List.of("gossip.service:" + SERVICE, PlaceRecord.PREFIX + PLACEMENT, DutyRecord.KEY_NAME, LOAD);

    final NodeId id;
    final long hash;
    final NodeAddress address;
    long counter = 1_000;
    long version = KEYS.size();
    boolean isUp = true;

    private final String zone;
    private final String duties;

    /** The puppet holds the shards from {@code index * shardsEach}, and the real node is to take the last ones. */
    Puppet(final int index, final int members, final int shardsEach, final KeyedHash hashes) {
        id = idOf(index);
        hash = hashes.of(id);
        address = new NodeAddress("10.20." + index / 250 + "." + (index % 250 + 1), 7946);
        zone = "z" + index % 3;
        duties = "offer " + members * shardsEach + " " + DUTY + "\nhold:1:1 " + index * shardsEach + "-"
                + ((index + 1) * shardsEach - 1) + " " + DUTY + "\ntime 3000\nrevision " + DutyRecord.REVISION + "\n";
    }

    static NodeId idOf(final int index) {
        return NodeId.of("web-" + index);
    }

    void restart() {
        counter++;
        version = KEYS.size();
        isUp = true;
    }

    Incarnation incarnation() {
        return new Incarnation(new Generation(counter, hash), 0);
    }

    MemberClaim claim(final MemberState state, final long accuser, final boolean isHearsay) {
        return new MemberClaim(state, id, hash, address, incarnation(), accuser, isHearsay);
    }

    /** Writes the whole record or only the latest load, and returns whether it has fitted. */
    boolean tryWrite(final ChunkSink sink, final boolean isWhole, final int flags) {
        if (!sink.tryBegin(hash, counter, hash, isWhole ? 0 : version - 1, version, 0, flags)) {
            return false;
        }
        final List<String> values =
                List.of("up http 8080 zone=" + zone, "1000 zone=" + zone, duties, Long.toString(10_000_000 + version));
        final int last = KEYS.size() - 1;
        for (int i = isWhole ? 0 : last; i <= last; i++) {
            final NioBuffer key = utf8(KEYS.get(i));
            final NioBuffer value = utf8(values.get(i));
            if (!sink.tryAdd(
                    i == last ? version : i + 1, EntryKind.SET, key, 0, key.capacity(), value, 0, value.capacity())) {
                sink.abort();
                return false;
            }
        }
        sink.end(version);
        return true;
    }

    private static NioBuffer utf8(final String text) {
        return NioBuffer.wrapping(text.getBytes(StandardCharsets.UTF_8));
    }
}
