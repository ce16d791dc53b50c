package io.gossip.memberlist.wire;

/** Encodes and decodes compressed messages: a type byte and a map with the algorithm, always LZW, and the data. */
final class Compression {
    private static final int LZW = 0;

    private Compression() {}

    static byte[] compress(final byte[] content) {
        final MsgPackWriter out =
                new MsgPackWriter().type(MessageCodec.COMPRESSED).map(2);
        out.text("Algo").integer(LZW);
        out.text("Buf").bytes(Bytes.of(Lzw.compress(content)));
        return out.toArray();
    }

    /** Returns the decompressed content, or null if it is malformed or too long. */
    static byte[] decompressOrNull(final byte[] bytes, final int from, final int end, final int maxLength) {
        final MsgPackReader in = new MsgPackReader(bytes, from + 1, end);
        long algorithm = LZW;
        Bytes compressed = Bytes.EMPTY;
        for (long left = in.readMap(); left > 0 && in.isValid(); left--) {
            switch (in.readText()) {
                case "Algo" -> algorithm = in.readLong();
                case "Buf" -> compressed = in.readBytes();
                default -> in.skip();
            }
        }
        return in.isValid() && algorithm == LZW ? Lzw.decompressOrNull(compressed, maxLength) : null;
    }
}
