package io.gossip.core.shell.seeds;

import io.gossip.NodeAddress;
import io.gossip.fuzz.FuzzTarget;
import io.gossip.spi.file.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A list of seeds, up to where names would be looked up: any bytes are addresses that can be asked, or an error that names the file. */
public final class SeedFileTarget implements FuzzTarget {
    private static final Path FILE = Path.of("/etc/gossip/seeds");

    @Override
    public void read(final byte[] input) {
        try {
            for (final NodeAddress seed : FileSeeds.parse(TextFile.textOf(input), FILE, new ArrayList<>())) {
                if (seed.port() == 0 || !NodeAddress.parse(seed.toString()).equals(seed)) {
                    throw new AssertionError("cannot be asked, seed=" + seed);
                }
            }
        } catch (final IOException e) {
            if (!e.getMessage().contains("file=" + FILE + " line=")) {
                throw new AssertionError("does not name the line", e);
            }
        }
    }

    /** @return inputs as they occur */
    public static List<byte[]> samples() {
        final String list =
                "# the first three\n10.0.0.1:7946\r\n[fe80::1%eth0]:7946 # by cable\n\n db-0.db.example:7946\n";
        return List.of(
                list.getBytes(StandardCharsets.UTF_8),
                ('\uFEFF' + list).getBytes(StandardCharsets.UTF_8),
                list.getBytes(StandardCharsets.UTF_16),
                list.getBytes(StandardCharsets.UTF_16LE));
    }
}
