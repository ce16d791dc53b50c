package io.gossip.memberlist.wire;

/** A compressed message: its type, then a map of the algorithm, of which there is one, and the bytes. */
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

    /** @return what was compressed, or null when it is malformed or longer than allowed */
    static byte[] decompressOrNull(final byte[] bytes, final int from, final int end, final int maxLength) {
        final MsgPackReader in = new MsgPackReader(bytes, from + 1, end);
        long algorithm = LZW;
        Bytes compressed = Bytes.EMPTY;
        for (long left = in.readMap(); left > 0 && in.isWhole(); left--) {
            switch (in.readText()) {
                case "Algo" -> algorithm = in.readLong();
                case "Buf" -> compressed = in.readBytes();
                default -> in.skip();
            }
        }
        return in.isWhole() && algorithm == LZW ? Lzw.decompressOrNull(compressed, maxLength) : null;
    }
}
