package io.gossip.core.membership;

import io.gossip.NodeId;
import io.gossip.store.KeyedHash;

/** Computes zone numbers, and ring positions that keep the members of a zone adjacent. */
public final class Zones {
    /** Number of upper bits of a position that hold the zone. Zones whose numbers collide are treated as one. */
    public static final int BITS = 12;

    /** The first wire schema version with zones. */
    public static final int SCHEMA_VERSION = 2;

    private static final char END = '/';

    private Zones() {}

    /** Returns the number of the zone before the slash in an id, or 0 if there is no slash. */
    public static short of(final NodeId id, final KeyedHash hash) {
        for (int i = 0; i < id.length(); i++) {
            if (id.byteAt(i) == END) {
                return number(hash.ofStart(id, i));
            }
        }
        return 0;
    }

    /** Returns the number of the zone whose name has the given hash. */
    public static short number(final long hash) {
        return (short) (hash >>> (Long.SIZE - BITS));
    }

    static long place(final short zone, final long hash) {
        return (long) zone << (Long.SIZE - BITS) | hash >>> BITS;
    }

    /** Returns whether two positions are in the same zone. */
    public static boolean isSame(final long place, final long other) {
        return (place ^ other) >>> (Long.SIZE - BITS) == 0;
    }

    /** Returns the last position in the same zone. */
    public static long lastOf(final long place) {
        return place | -1L >>> BITS;
    }
}
