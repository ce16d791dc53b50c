package io.gossip.core.seal;

import io.gossip.GossipException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-SIV (RFC 5297), composed of the JDK's AES: encryption and authentication by a tag that is also the nonce. Needs no number that is
 * used once: equal texts under equal associated data look equal, and that is all that can be seen. One thread.
 *
 * <p>Both ciphers are initialised once and allocate nothing after that: CMAC is the last block of AES in CBC mode, whose {@code doFinal}
 * goes back to its first state, and the key stream is AES in ECB mode over an array of counters. They work on arrays of the heap; the JDK
 * copies others.
 */
final class AesSiv {
    /** Length of the tag. */
    static final int TAG_LENGTH = 16;

    private static final int BLOCK = 16;
    /** Bytes that go through a cipher at once: more than a datagram, and small beside the caches. */
    private static final int PIECE = 2_048;

    /** Up to that length a text goes through the chain in one call: the second one costs more than a copy. */
    private static final int SHORT = 256;

    private static final int LONG_TEST = 300;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    /** Of the lower half of the first counter, so that adding never carries (RFC 5297, 2.5). */
    private static final long COUNTER_MASK = 0x7FFF_FFFF_7FFF_FFFFL;

    private static final long DOUBLING_REMAINDER = 0x87;
    private static final byte PADDING = (byte) 0x80;

    private final Cipher chain;
    private final Cipher stream;
    /** What goes through a cipher: the end of a text, or all of a short one, as CMAC has it; or counters. */
    private final byte[] in = new byte[PIECE];
    /** What comes out: the JDK copies when that is the same array. Other providers hold a block back, and give it out with the next bytes. */
    private final byte[] out = new byte[PIECE + BLOCK];
    /** The subkey of CMAC for texts of whole blocks; that for others is its double. */
    private final long subkeyHigh;

    private final long subkeyLow;
    /** Result of the last MAC. */
    private long high;

    private long low;

    /** The associated data's part of a tag, which is the same for all texts. */
    static final class Binding {
        private final long high;
        private final long low;

        private Binding(final long high, final long low) {
            this.high = high;
            this.low = low;
        }
    }

    /** @param key 32, 48 or 64 bytes: the first half authenticates, the second encrypts */
    AesSiv(final byte[] key) {
        try {
            final int half = key.length / 2;
            chain = Cipher.getInstance("AES/CBC/NoPadding");
            chain.init(
                    Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 0, half, "AES"), new IvParameterSpec(new byte[BLOCK]));
            stream = Cipher.getInstance("AES/ECB/NoPadding");
            stream.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, half, half, "AES"));
        } catch (final GeneralSecurityException e) {
            throw failed(e);
        }
        encryptTail(BLOCK);
        subkeyHigh = doubledHigh(high, low);
        subkeyLow = doubledLow(high, low);
    }

    /**
     * Whether the ciphers of this JVM do what the standard says: security providers can be replaced. The first call of a process takes
     * some 0.2 s.
     *
     * @throws GossipException when they do not
     */
    static void selfTest() {
        final HexFormat hex = HexFormat.of();
        // RFC 5297, A.1, and then a text that goes through the ciphers in several calls.
        final AesSiv siv = new AesSiv(hex.parseHex("fffefdfcfbfaf9f8f7f6f5f4f3f2f1f0f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff"));
        final Binding binding = siv.bind(hex.parseHex("101112131415161718191a1b1c1d1e1f2021222324252627"));
        final byte[] text = hex.parseHex("112233445566778899aabbccddee");
        final byte[] sealed = Arrays.copyOf(text, text.length + TAG_LENGTH);
        siv.seal(binding, sealed, 0, text.length, text.length);
        final boolean isSealed =
                hex.formatHex(sealed).equals("40c02b9690c4dc04daef7f6afe5c" + "85632d07c6e8f37f950acd320a2ecc93");
        final boolean isOpened = siv.tryOpen(binding, sealed, 0, text.length, text.length)
                && Arrays.equals(text, 0, text.length, sealed, 0, text.length);
        final byte[] longText = new byte[LONG_TEST + TAG_LENGTH];
        siv.seal(binding, longText, 0, LONG_TEST, LONG_TEST);
        final boolean isLongSealed = hex.formatHex(longText, LONG_TEST - BLOCK, LONG_TEST + TAG_LENGTH)
                .equals("428f0614f0c402e08ef96c51ff85612f" + "0327af060cfa57a277626d9bf9a4de03");
        if (!isSealed || !isOpened || !isLongSealed) {
            throw new GossipException("AES of this JVM gives wrong results: look into its java.security, provider="
                    + siv.chain.getProvider().getName());
        }
    }

    /** @param associated what is authenticated and not encrypted, in its order */
    Binding bind(final byte[]... associated) {
        mac(new byte[BLOCK], 0, BLOCK, 0, 0);
        long boundHigh = high;
        long boundLow = low;
        for (final byte[] part : associated) {
            mac(part, 0, part.length, 0, 0);
            final long doubledHigh = doubledHigh(boundHigh, boundLow);
            boundLow = doubledLow(boundHigh, boundLow) ^ low;
            boundHigh = doubledHigh ^ high;
        }
        return new Binding(boundHigh, boundLow);
    }

    /**
     * Encrypts in place.
     *
     * @param binding to the associated data
     * @param bytes holds the text at the offset, and has room for the tag elsewhere
     * @param length bytes of the text, from 0
     * @param tagOffset where the tag is put
     */
    void seal(final Binding binding, final byte[] bytes, final int offset, final int length, final int tagOffset) {
        authenticate(binding, bytes, offset, length);
        LONGS.set(bytes, tagOffset, high);
        LONGS.set(bytes, tagOffset + Long.BYTES, low);
        crypt(bytes, offset, length, high, low);
    }

    /**
     * Decrypts in place; arguments as for {@link #seal}.
     *
     * @return whether the tag is right; if not, there are zeros in place of the text, and no time tells where the tags differ
     */
    boolean tryOpen(
            final Binding binding, final byte[] bytes, final int offset, final int length, final int tagOffset) {
        final long tagHigh = (long) LONGS.get(bytes, tagOffset);
        final long tagLow = (long) LONGS.get(bytes, tagOffset + Long.BYTES);
        crypt(bytes, offset, length, tagHigh, tagLow);
        authenticate(binding, bytes, offset, length);
        if (((high ^ tagHigh) | (low ^ tagLow)) == 0) {
            return true;
        }
        Arrays.fill(bytes, offset, offset + length, (byte) 0);
        return false;
    }

    /** S2V of the RFC, but for the associated data, which is bound already. */
    private void authenticate(final Binding binding, final byte[] bytes, final int offset, final int length) {
        if (length >= BLOCK) {
            mac(bytes, offset, length, binding.high, binding.low);
            return;
        }
        System.arraycopy(bytes, offset, in, 0, length);
        pad(length, BLOCK);
        xorTail(0, doubledHigh(binding.high, binding.low), doubledLow(binding.high, binding.low));
        macTail(BLOCK);
    }

    /** CMAC of a text whose last 16 bytes, if it has as many, are exclusive-ored with two words before. */
    private void mac(final byte[] bytes, final int offset, final int length, final long endHigh, final long endLow) {
        final int before = length <= SHORT ? 0 : (length / BLOCK - 1) * BLOCK;
        try {
            for (int at = 0; at < before; at += PIECE) {
                chain.update(bytes, offset + at, Math.min(PIECE, before - at), out, 0);
            }
        } catch (final GeneralSecurityException e) {
            throw failed(e);
        }
        final int left = length - before;
        System.arraycopy(bytes, offset + before, in, 0, left);
        if (left >= BLOCK) {
            xorTail(left - BLOCK, endHigh, endLow);
        }
        macTail(left);
    }

    /** The end of CMAC, with what is left of the text in the array. */
    private void macTail(final int left) {
        if (left > 0 && left % BLOCK == 0) {
            xorTail(left - BLOCK, subkeyHigh, subkeyLow);
            encryptTail(left);
        } else {
            final int end = (left / BLOCK + 1) * BLOCK;
            pad(left, end);
            xorTail(end - BLOCK, doubledHigh(subkeyHigh, subkeyLow), doubledLow(subkeyHigh, subkeyLow));
            encryptTail(end);
        }
    }

    private void pad(final int from, final int end) {
        Arrays.fill(in, from, end, (byte) 0);
        in[from] = PADDING;
    }

    private void xorTail(final int index, final long withHigh, final long withLow) {
        LONGS.set(in, index, (long) LONGS.get(in, index) ^ withHigh);
        LONGS.set(in, index + Long.BYTES, (long) LONGS.get(in, index + Long.BYTES) ^ withLow);
    }

    private void encryptTail(final int length) {
        try {
            final int end = chain.doFinal(in, 0, length, out, 0);
            high = (long) LONGS.get(out, end - BLOCK);
            low = (long) LONGS.get(out, end - Long.BYTES);
        } catch (final GeneralSecurityException e) {
            throw failed(e);
        }
    }

    private void crypt(final byte[] bytes, final int offset, final int length, final long tagHigh, final long tagLow) {
        long counter = tagLow & COUNTER_MASK;
        for (int at = 0; at < length; at += PIECE) {
            final int pieceLength = Math.min(PIECE, length - at);
            final int streamLength = (pieceLength + BLOCK - 1) / BLOCK * BLOCK;
            for (int index = 0; index < streamLength; index += BLOCK) {
                LONGS.set(in, index, tagHigh);
                LONGS.set(in, index + Long.BYTES, counter++);
            }
            try {
                final int given = stream.update(in, 0, streamLength, out, 0);
                if (given < streamLength) {
                    stream.doFinal(out, given);
                }
            } catch (final GeneralSecurityException e) {
                throw failed(e);
            }
            xor(bytes, offset + at, pieceLength);
        }
    }

    private void xor(final byte[] bytes, final int offset, final int length) {
        if (length < Long.BYTES) {
            for (int index = 0; index < length; index++) {
                bytes[offset + index] ^= out[index];
            }
            return;
        }
        // Before the others, which it overlaps: eight bytes at once are sooner done than up to seven one by one.
        final int last = length - Long.BYTES;
        final long lastWord = (long) LONGS.get(bytes, offset + last) ^ (long) LONGS.get(out, last);
        for (int index = 0; index < last; index += Long.BYTES) {
            LONGS.set(bytes, offset + index, (long) LONGS.get(bytes, offset + index) ^ (long) LONGS.get(out, index));
        }
        LONGS.set(bytes, offset + last, lastWord);
    }

    /** Multiplication by x in GF(2^128), as CMAC and S2V have it. */
    private static long doubledHigh(final long high, final long low) {
        return high << 1 | low >>> (Long.SIZE - 1);
    }

    private static long doubledLow(final long high, final long low) {
        return low << 1 ^ (high >> (Long.SIZE - 1) & DOUBLING_REMAINDER);
    }

    /** Nothing that was passed in can bring it about. */
    private static GossipException failed(final GeneralSecurityException cause) {
        return new GossipException("no security provider of this JVM does AES as it should", cause);
    }
}
