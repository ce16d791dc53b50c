package io.gossip.core.shell.counters;

import io.gossip.CountersFileException;
import io.gossip.NodeId;
import io.gossip.fuzz.FuzzTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A counters file in which places were written over: an input is a row of them, each an offset in three bytes, a length in one, and the bytes.
 * What is read is a node's id and labels that can be printed, or an error that names the file.
 */
public final class CountersTarget implements FuzzTarget {
    private static final Path FILE = Path.of("/run/gossip/counters");
    private static final byte[] SOUND = sound();
    private static final int HEAD_LENGTH = Integer.BYTES;

    /** Outside the heap, as a mapped file is: elsewhere the JVM reads no counter whole. */
    private final ByteBuffer file = ByteBuffer.allocateDirect(SOUND.length)
            .order(ByteOrder.nativeOrder())
            .put(0, SOUND);

    private static byte[] sound() {
        try {
            final Path folder = Files.createTempDirectory("counters");
            final Path path = folder.resolve("a");
            try (CountersFile written = CountersFile.create(path, NodeId.of("ä"), 1)) {
                written.add(1, "packets sent", false);
                written.add(CountersFile.PROBLEM, CountersFile.PROBLEM_PREFIX + "ALONE: nobody answers", true);
                written.copy(Map.of("packets sent", 5L, "bytes sent", 7L), 9);
                return Files.readAllBytes(path);
            } finally {
                Files.deleteIfExists(path);
                Files.delete(folder);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void read(final byte[] input) {
        int highest = 0;
        int lowest = SOUND.length;
        for (int i = 0; i + HEAD_LENGTH < input.length; ) {
            final int offset =
                    ((input[i] & 0xFF) << 16 | (input[i + 1] & 0xFF) << 8 | (input[i + 2] & 0xFF)) % SOUND.length;
            final int begin = i + HEAD_LENGTH;
            final int length = Math.min(input[i + 3] & 0xFF, Math.min(input.length - begin, SOUND.length - offset));
            file.put(offset, input, begin, length);
            lowest = Math.min(lowest, offset);
            highest = Math.max(highest, offset + length);
            i = begin + length;
        }
        try {
            check(CountersReading.read(file, FILE));
        } catch (final CountersFileException e) {
            if (!e.getMessage().contains(FILE.toString())) {
                throw new AssertionError("does not name the file", e);
            }
        }
        if (lowest < highest) {
            file.put(lowest, SOUND, lowest, highest - lowest);
        }
    }

    private static void check(final CountersReading reading) {
        for (final CountersReading.Counter counter : reading.counters()) {
            if (counter.label().chars().anyMatch(Character::isISOControl)) {
                throw new AssertionError("cannot be printed, counter=" + counter);
            }
        }
    }

    /** @return one place of each kind */
    public static List<byte[]> samples() {
        final int record = CountersFileDescriptor.HEADER_LENGTH;
        final int values = record + CountersFileDescriptor.MAX_COUNTERS * CountersFileDescriptor.METADATA_RECORD_LENGTH;
        return List.of(
                place(CountersFileDescriptor.MAGIC_OFFSET, 16),
                place(CountersFileDescriptor.NODE_LENGTH_OFFSET, 8),
                place(record, 24),
                place(record + CountersFileDescriptor.LABEL_LENGTH_OFFSET, 24),
                place(record + 2 * CountersFileDescriptor.METADATA_RECORD_LENGTH, 8),
                place(values, 8));
    }

    /** What is there already. */
    private static byte[] place(final int offset, final int length) {
        final byte[] input = new byte[HEAD_LENGTH + length];
        input[0] = (byte) (offset >> 16);
        input[1] = (byte) (offset >> 8);
        input[2] = (byte) offset;
        input[3] = (byte) length;
        System.arraycopy(Arrays.copyOfRange(SOUND, offset, offset + length), 0, input, HEAD_LENGTH, length);
        return input;
    }
}
