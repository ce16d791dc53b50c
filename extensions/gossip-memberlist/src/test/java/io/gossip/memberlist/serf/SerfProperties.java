package io.gossip.memberlist.serf;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gossip.memberlist.Vector;
import io.gossip.memberlist.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Whatever comes, reading ends, and without an exception. */
class SerfProperties {
    @Property
    void shouldReadAnything(@ForAll final byte[] noise) {
        final Bytes bytes = Bytes.of(noise);
        SerfCodec.decodeOrNull(bytes);
        assertNotNull(Tags.decode(bytes));
        QueryFilters.match(List.of(bytes), "name", Map.of("role", "x"));
    }

    @Property
    void shouldReadWhatWasChangedOnTheWay(@ForAll final long seed) {
        final Random random = new Random(seed);
        for (final String name : List.of("serf-join", "serf-leave", "serf-event", "serf-query", "serf-response")) {
            final byte[] bytes = Vector.named(name).bytes().toArray();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            SerfCodec.decodeOrNull(Bytes.copyOf(bytes, 1, 1 + random.nextInt(bytes.length)));
        }
    }
}
