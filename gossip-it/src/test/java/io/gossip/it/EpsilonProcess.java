package io.gossip.it;

import com.sun.management.ThreadMXBean;
import io.gossip.Gossiper;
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
 * sent, in deltas from one datagram to several bulk messages. The argument names the transport. The last line of the output is the number
 * of bytes that all threads allocated for the second half of the writes.
 */
final class EpsilonProcess {
    private static final int KEYS = 1_000;
    private static final int PASSES = 1_000;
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
            process.replicate(0, PASSES / 2);
            final long[] ids = threads.getAllThreadIds();
            final long[] before = threads.getThreadAllocatedBytes(ids);
            process.replicate(PASSES / 2, PASSES);
            final long[] after = threads.getThreadAllocatedBytes(ids);
            Arrays.setAll(after, i -> Math.max(0, after[i] - before[i]));
            System.out.println(Arrays.stream(after).sum());
        }
    }

    private static Gossiper node(final String name, final String transport) {
        return Gossiper.node(name)
                .transport(transport)
                .toleratedPause(Duration.ofSeconds(30))
                .build();
    }

    private static int length(final int key, final int pass) {
        return switch (key) {
            case 1 -> 2_000 << (pass % 4);
            case 500 -> pass % 4 == 0 ? MAX_LENGTH : 1_000;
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
