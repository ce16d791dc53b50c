package io.gossip.memberlist;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * One of the recorded messages.
 *
 * @param form how it was sent
 * @param name what it is
 * @param bytes all of it
 */
public record Vector(String form, String name, Bytes bytes) {
    /** The label of those that have one. */
    public static final Bytes LABEL = Bytes.ofText("ring-a");

    private static final List<Vector> ALL = read();

    private static List<Vector> read() {
        try (InputStream in = Vector.class.getResourceAsStream("vectors.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Vector(
                            words[0], words[1], Bytes.of(HexFormat.of().parseHex(words[2]))))
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return all 31 */
    public static List<Vector> all() {
        return ALL;
    }

    /** @return what memberlist sends, without the gobs of a layer above it */
    public static List<Vector> wire() {
        return ALL.stream().filter(vector -> !vector.form.equals("gob")).toList();
    }

    public static Vector named(final String name) {
        return ALL.stream()
                .filter(vector -> vector.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    public boolean isStream() {
        return form.startsWith("stream");
    }

    /** @return whether it was sent by the side that dialled */
    public boolean isDialled() {
        return !form.endsWith("-label");
    }

    /** @return what it is authenticated with; none where it was sent without */
    public Bytes label() {
        return !isDialled() || (bytes.byteAt(0) & 0xFF) == 244 ? LABEL : Bytes.EMPTY;
    }

    public SwimKeyRing keys() {
        return form.contains("key32") ? key(32) : form.contains("key16") ? key(16) : SwimKeyRing.NONE;
    }

    private static SwimKeyRing key(final int length) {
        final byte[] key = new byte[length];
        for (int i = 0; i < length; i++) {
            key[i] = (byte) i;
        }
        return new SwimKeyRing(List.of(Bytes.of(key)));
    }

    @Override
    public String toString() {
        return name;
    }
}
