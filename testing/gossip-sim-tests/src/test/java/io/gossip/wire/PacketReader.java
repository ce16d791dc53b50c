package io.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.wire.MessageHandler;
import io.gossip.core.wire.NodeIdCache;
import io.gossip.core.wire.PacketDecoder;
import io.gossip.core.wire.PacketVerdict;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.store.ChunkSource;
import io.gossip.store.EntryDescriptor;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** The decoder of the build that this class is loaded in, the present or the next. */
public final class PacketReader implements Function<byte[], RenderedMessages> {
    /** The generated text shows the sender's version and block lengths where they differ from ours. */
    private static final String SCHEMA_PART = "sbeSchemaVersion=[^)]*\\)";

    @Override
    public RenderedMessages apply(final byte[] packet) {
        final List<String> messages = new ArrayList<>();
        final MessageHandler handler = (MessageHandler) Proxy.newProxyInstance(
                MessageHandler.class.getClassLoader(),
                new Class<?>[] {MessageHandler.class},
                (proxy, method, arguments) -> {
                    messages.add(method.getName() + " " + render(arguments[1]));
                    return null;
                });
        final NodeCounters counters = new NodeCounters();
        final PacketVerdict verdict = new PacketDecoder(
                        new NodeIdCache(RenderedMessages.HASH, 1_000), RenderedMessages.CLUSTER, counters)
                .decode(
                        Lane.BEST_EFFORT,
                        new NodeAddress("10.0.0.1", 7946),
                        NioBuffer.wrapping(packet),
                        0,
                        packet.length,
                        handler);
        return new RenderedMessages(verdict.name(), messages, counters.value(NodeCounter.MESSAGES_UNKNOWN_TEMPLATE));
    }

    private static String render(final Object message) {
        return message instanceof ChunkSource chunk
                ? render(chunk)
                : message.toString().replaceAll(SCHEMA_PART, ")");
    }

    private static String render(final ChunkSource chunk) {
        final StringBuilder text = new StringBuilder(chunk.ownerHash() + "@" + chunk.counter() + "." + chunk.nonce()
                + " ("
                + chunk.fromVersionExclusive() + ", " + chunk.toVersion() + "] of " + chunk.targetVersion()
                + " floor=" + chunk.purgeFloor() + " reset=" + chunk.isReset() + " rumor=" + chunk.isRumor());
        chunk.rewind();
        while (chunk.next()) {
            final byte[] key = new byte[chunk.keyLength()];
            chunk.entryBuffer().getBytes(chunk.keyOffset(), key);
            final byte[] value = new byte[chunk.valueLength()];
            chunk.entryBuffer().getBytes(chunk.valueOffset(), value);
            // What a store takes as it is must be as it has it.
            final boolean isAsStored = chunk.entryOffset() != ChunkSource.NOT_ENCODED;
            assertEquals(isAsStored, chunk.runOffset() != ChunkSource.NOT_ENCODED);
            assertTrue(!isAsStored || chunk.keyOffset() == chunk.entryOffset() + EntryDescriptor.KEY_OFFSET);
            text.append(' ')
                    .append(chunk.entryVersion())
                    .append(':')
                    .append(chunk.entryKind())
                    .append(Arrays.toString(key))
                    .append(Arrays.toString(value));
        }
        return text.toString();
    }
}
