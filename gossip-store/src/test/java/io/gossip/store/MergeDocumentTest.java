package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the example of docs/merge.md against the store. */
final class MergeDocumentTest {
    private static final Path PROJECT = Path.of("..");
    private static final Path PAGE = PROJECT.resolve("docs").resolve("merge.md");

    private static final Pattern CHUNK = Pattern.compile("^chunk (\\d+) to (\\d+) .+$", Pattern.MULTILINE);

    /** The drawing: what becomes of each chunk, from what is visible to the last version. */
    @Test
    void shouldDoWhatTheExampleSays() throws IOException {
        final List<MatchResult> lines =
                CHUNK.matcher(Files.readString(PAGE)).results().toList();
        assertEquals(3, lines.size());
        final int visible = Integer.parseInt(lines.get(0).group(1));
        final int last = Integer.parseInt(lines.get(2).group(2));
        final KeyedHash hash = KeyedHash.of("example", "1");
        final NodeId owner = NodeId.of("n5");
        final OwnerStore store =
                OwnerStore.create(NodeId.of("n1"), new Generation(1, 1), hash, StoreLimits.defaults(), 1);
        store.replica().hold(owner);
        assertEquals(MergeOutcome.PUBLISHED, store.replica().merge(chunk(hash.of(owner), 0, visible, visible)));

        final List<MergeOutcome> outcomes = new ArrayList<>();
        final List<Long> shown = new ArrayList<>();
        for (final MatchResult line : lines) {
            outcomes.add(store.replica()
                    .merge(chunk(
                            hash.of(owner), Integer.parseInt(line.group(1)), Integer.parseInt(line.group(2)), last)));
            shown.add(store.reader().snapshot(owner).version());
        }

        assertEquals(List.of(MergeOutcome.STAGED, MergeOutcome.IGNORED, MergeOutcome.PUBLISHED), outcomes);
        assertEquals(List.of((long) visible, (long) visible, (long) last), shown);
    }

    private static ChunkBuffer chunk(final long owner, final int from, final int to, final int target) {
        final ChunkBuffer chunk = ChunkBuffer.unlimited().begin(owner, 1, 1, from, target, 0, 0);
        for (int version = from + 1; version <= to; version++) {
            chunk.set(version, "k" + version, new byte[1]);
        }
        chunk.end(to);
        return chunk;
    }
}
