package io.gossip.it;

import com.sun.management.ThreadMXBean;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.StoreKey;
import io.gossip.ValueHandle;
import io.gossip.spi.NioBuffer;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Two nodes replicate a million writes of 8 bytes to 64 KiB. The writer waits after each burst until the peer shows it, so every value is
 * sent, in deltas from one datagram to several bulk messages. The argument names the transport. The output is the bytes that the protocol
 * threads allocated in the best window of four passes over the keys. Other windows include probes and the growth of pools.
 */
final class EpsilonProcess {
    private static final int KEYS = 1_000;
    private static final int PASSES = 1_000;
    private static final int PASSES_PER_WINDOW = 4;
    private static final int MAX_LENGTH = 64 << 10;
    private static final int[] BURST_ENDS = {1, 2, 50, KEYS};

    private final List<StoreKey<byte[]>> keys =
            IntStream.range(0, KEYS).mapToObj(i -> StoreKey.bytes("key/" + i)).toList();
    private final NioBuffer buffer = NioBuffer.allocate(MAX_LENGTH);
    private final Gossiper writer;
    private final List<ValueHandle<byte[]>> handles;

    private EpsilonProcess(final Gossiper writer, final Gossiper reader) {
        this.writer = writer;
        this.handles =
                keys.stream().map(key -> reader.handle(writer.nodeId(), key)).toList();
    }

    public static void main(final String[] arguments) {
        try (Gossiper writer = node("writer", arguments[0]);
                Gossiper reader = node("reader", arguments[0])) {
            writer.start();
            reader.start(writer.address());
            final EpsilonProcess process = new EpsilonProcess(writer, reader);
            final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
            final long[] ids = {protocolThreadId(writer), protocolThreadId(reader)};
            long fewest = Long.MAX_VALUE;
            for (int pass = 0; pass < PASSES; pass += PASSES_PER_WINDOW) {
                final long before =
                        Arrays.stream(threads.getThreadAllocatedBytes(ids)).sum();
                process.replicate(pass, pass + PASSES_PER_WINDOW);
                fewest = Math.min(
                        fewest,
                        Arrays.stream(threads.getThreadAllocatedBytes(ids)).sum() - before);
            }
            System.out.println(fewest);
        }
    }

    private static long protocolThreadId(final Gossiper node) {
        return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().equals("gossip-" + node.nodeId()))
                .findFirst()
                .orElseThrow()
                .getThreadId();
    }

    private static Gossiper node(final String name, final String transport) {
        final GossiperBuilder builder = Gossiper.node(name).transport(transport).toleratedPause(Duration.ofSeconds(30));
        if (transport.equals("aeron")) {
            // The media driver allocates a little, which counts against the heap but not against the node's thread.
            builder.transportOption("threadingMode", "SHARED").transportOption("maxParkUs", "1000");
        }
        return builder.build();
    }

    private static int length(final int key, final int pass) {
        return switch (key) {
            case 1 -> 2_000 << (pass % PASSES_PER_WINDOW);
            case 500 -> pass % PASSES_PER_WINDOW == 0 ? MAX_LENGTH : 1_000;
            default -> key % 10 == 9 ? 200 : Long.BYTES << (key % 4);
        };
    }

    private void replicate(final int fromPass, final int toPass) {
        for (int pass = fromPass; pass < toPass; pass++) {
            int first = 0;
            for (final int end : BURST_ENDS) {
                for (int key = first; key < end; key++) {
                    buffer.putInt(0, pass);
                    buffer.putInt(length(key, pass) - Integer.BYTES, pass + key);
                    writer.updateSelf(keys.get(key), buffer, 0, length(key, pass));
                }
                awaitBurst(first, end, pass);
                first = end;
            }
        }
    }

    private void awaitBurst(final int first, final int end, final int pass) {
        while (!isShown(end - 1, pass)) {
            LockSupport.parkNanos(200_000);
        }
        for (int key = first; key < end; key++) {
            if (!isShown(key, pass)) {
                throw new AssertionError("the peer has a wrong value, key=" + key + " pass=" + pass);
            }
        }
    }

    private boolean isShown(final int key, final int pass) {
        final int length = length(key, pass);
        return handles.get(key).getBytes(buffer, 0) == length
                && buffer.getInt(0) == pass
                && buffer.getInt(length - Integer.BYTES) == pass + key;
    }
}
