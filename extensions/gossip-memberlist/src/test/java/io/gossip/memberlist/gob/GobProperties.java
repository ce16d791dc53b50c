package io.gossip.memberlist.gob;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gossip.memberlist.Vector;
import io.gossip.memberlist.wire.Bytes;
import java.util.Arrays;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Whatever comes, reading ends, and without an exception. */
class GobProperties {
    @Property
    void shouldReadAnything(@ForAll final byte[] noise) {
        assertNotNull(GoRecord.decode(Bytes.of(noise)));
        GoMeta.decodeOrNull(Bytes.of(noise));
    }

    @Property
    void shouldReadWhatWasChangedOnTheWay(@ForAll final long seed, @ForAll @IntRange(max = 5) final int changes) {
        final Random random = new Random(seed);
        for (final String name : new String[] {"go-meta", "go-state"}) {
            final byte[] bytes = Vector.named(name).bytes().toArray();
            for (int i = 0; i < changes; i++) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            final Bytes changed = Bytes.of(Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)));
            assertNotNull(GoRecord.decode(changed));
            GoMeta.decodeOrNull(changed);
        }
    }
}
