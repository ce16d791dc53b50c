package io.gossip.store.journal;

import io.gossip.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tells the operator what a directory has lost when it is opened, and what to do about it. */
final class DataLoss {
    private static final String LOSS_OF_JOURNAL = "starts without its values and stored peers, so it needs seeds."
            + " A voter also loses its reservations and its bound on fencing tokens: unless the other voters are"
            + " running, a reserved lock can be granted again, and only its clock keeps tokens rising";
    private static final String LOSS_OF_TAIL =
            "the latest writes are lost, which on a voter may include reservations and its bound on fencing tokens";

    private DataLoss() {}

    /** Returns the error for damage that no crash can have caused. */
    static JournalException refusal(final String fact, final Path file, final long position) {
        return new JournalException(
                "damaged journal, " + fact + ", path=" + file + " position=" + position + "; " + remedy(file));
    }

    /** Returns how to start without a damaged file, and at what cost. */
    static String remedy(final Path file) {
        return "move this file out of the directory and start again. "
                + (file.endsWith(JournalDescriptor.COUNTER_FILE)
                        ? "No values are lost by that"
                        : "The node then " + LOSS_OF_JOURNAL);
    }

    /** Returns a warning for each loss that allows a start, and keeps a state file whose rewrite may be damaged. */
    static List<String> report(
            final Disk disk, final Path directory, final JournalState state, final JournalState counters) {
        final List<String> warnings = new ArrayList<>();
        final Path file = directory.resolve(JournalDescriptor.STATE_FILE);
        if (state.isMissing()) {
            if (!counters.isMissing() || Files.exists(directory.resolve(JournalDescriptor.SPARE_FILE))) {
                warnings.add("the journal is missing from a directory that was used before, path=" + file
                        + "; the node " + LOSS_OF_JOURNAL);
            }
            return warnings;
        }
        if (state.discardedLength() > 0) {
            warnings.add("the end of the journal is unreadable and is discarded, path=" + file + " discardedBytes="
                    + state.discardedLength() + (state.hasRewriteEntries() ? "" : keepCopy(disk, file))
                    + "; if a crash or a full disk interrupted a write, durable() had not confirmed it. Otherwise "
                    + LOSS_OF_TAIL);
        }
        if (counters.isMissing()) {
            warnings.add("the counter file is missing and is restored from the journal, path="
                    + directory.resolve(JournalDescriptor.COUNTER_FILE) + "; no values are lost by that");
        } else if (state.counter() < counters.counter()) {
            warnings.add("the journal lacks the last generation, path=" + file + " journalCounter=" + state.counter()
                    + " counter=" + counters.counter() + "; unless the node crashed while it started, " + LOSS_OF_TAIL);
        }
        return warnings;
    }

    /** Replaces the earlier copy, if any, and returns the outcome as a part of the warning. */
    private static String keepCopy(final Disk disk, final Path file) {
        final Path copy = file.resolveSibling(JournalDescriptor.DAMAGED_FILE);
        try {
            disk.delete(copy);
            try {
                // A link needs no space. It is as good as a copy, because a start never writes to the file it has read.
                disk.link(file, copy);
            } catch (final IOException | UnsupportedOperationException e) {
                Files.copy(file, copy);
            }
            return " copy=" + copy;
        } catch (final IOException e) {
            return " copyFailure=" + e;
        }
    }
}
