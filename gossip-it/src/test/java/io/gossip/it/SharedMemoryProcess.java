package io.gossip.it;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.spi.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs two Aeron nodes on a small file system, fills it before the start and while they run, and prints what happens. */
final class SharedMemoryProcess {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");

    private SharedMemoryProcess() {}

    public static void main(final String[] arguments) throws IOException {
        final Path folder = Path.of(arguments[0]);
        final Path filler = fill(folder);
        try (Gossiper refused = node("a", folder)) {
            refused.start();
        } catch (final TransportException e) {
            System.out.println(e.getMessage());
        }
        Files.delete(filler);

        try (Gossiper a = node("a", folder);
                Gossiper b = node("b", folder)) {
            a.start();
            b.start(a.address());
            replicate(a, b, "first");
            System.out.println("errors=" + a.counters().get("transport errors of Aeron"));
            fill(folder);
            // These touch new pages of the open publications.
            for (int i = 0; i < 100; i++) {
                replicate(a, b, i + " ".repeat(500));
            }
            // These need a publication of the reliable lane.
            for (int i = 0; i < 20; i++) {
                a.updateSelf(StoreKey.bytes("large" + i), new byte[30_000]);
            }
            b.await(store -> store.value(a.nodeId(), StoreKey.bytes("large19")).isPresent(), Duration.ofSeconds(2));
            Files.delete(filler);
            replicate(a, b, "last");
            System.out.println("recovered");
        }
    }

    private static void replicate(final Gossiper from, final Gossiper to, final String value) {
        from.updateSelf(KEY, value);
        if (!to.await(store -> store.values(KEY).containsValue(value), Duration.ofMinutes(1))) {
            throw new AssertionError("not replicated, value=" + value.strip());
        }
    }

    private static Gossiper node(final String id, final Path folder) {
        return Gossiper.node(id)
                .bind("127.0.0.1:0")
                .transport("aeron")
                .transportOption("embeddedDirectory", folder.toString())
                .transportOption("ipc", "0")
                .build();
    }

    private static Path fill(final Path folder) {
        final Path filler = folder.resolve("filler");
        try {
            Files.write(filler, new byte[(64 << 20) + 1]);
        } catch (final IOException full) {
            return filler;
        }
        throw new AssertionError("the file system is larger than 64 MiB, folder=" + folder);
    }
}
