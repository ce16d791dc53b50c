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
 * Authenticated encryption with AES-SIV (RFC 5297), built on the JDK's AES. The tag also serves as the initialisation vector, so no
 * nonce is needed. The ciphertext reveals only the length, and whether plaintext and associated data repeat. Not thread-safe.
 *
 * <p>Both ciphers are initialised once and do not allocate afterwards. CMAC is the last block of AES-CBC, which {@code doFinal}
 * resets. The key stream is AES-ECB over an array of counters. Both use heap arrays, because the JDK copies other buffers.
 */
final class AesSiv {
    /** Length of the tag. */
    static final int TAG_LENGTH = 16;

    private static final int BLOCK = 16;
    /** Bytes per call of a cipher: more than a datagram, but small enough for the CPU cache. */
    private static final int PIECE = 2_048;

    /** A text up to this length is copied and authenticated in one call, which is cheaper than two calls. */
    private static final int SHORT = 256;

    private static final int LONG_TEST = 300;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    /** Masks the lower half of the initial counter, so that incrementing it never carries (RFC 5297, 2.5). */
    private static final long COUNTER_MASK = 0x7FFF_FFFF_7FFF_FFFFL;

    private static final long DOUBLING_REMAINDER = 0x87;
    private static final byte PADDING = (byte) 0x80;

    private final Cipher cbc;
    private final Cipher ecb;
    /** Cipher input: the final blocks for CMAC, or the counters. */
    private final byte[] in = new byte[PIECE];
    /**
     * Cipher output. It is a separate array because the JDK copies overlapping input. The extra block is for providers that buffer
     * one.
     */
    private final byte[] out = new byte[PIECE + BLOCK];
    /** The CMAC subkey K1, for texts of whole blocks. K2 is obtained by doubling it. */
    private final long subkeyHigh;

    private final long subkeyLow;
    /** Result of the last MAC. */
    private long high;

    private long low;

    /** The precomputed S2V state after the associated data. */
    static final class Binding {
        private final long high;
        private final long low;

        private Binding(final long high, final long low) {
            this.high = high;
            this.low = low;
        }
    }

    /** Creates a cipher from a key of 32, 48 or 64 bytes. The first half authenticates, and the second encrypts. */
    AesSiv(final byte[] key) {
        try {
            final int half = key.length / 2;
            cbc = Cipher.getInstance("AES/CBC/NoPadding");
            cbc.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 0, half, "AES"), new IvParameterSpec(new byte[BLOCK]));
            ecb = Cipher.getInstance("AES/ECB/NoPadding");
            ecb.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, half, half, "AES"));
        } catch (final GeneralSecurityException e) {
            throw failed(e);
        }
        encryptTail(BLOCK);
        subkeyHigh = doubledHigh(high, low);
        subkeyLow = doubledLow(high, low);
    }

    /**
     * Runs known-answer tests, because security providers can be replaced. The first call in a process takes about 0.2 s.
     *
     * @throws GossipException if a result is wrong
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
            throw new GossipException(
                    "this JVM's AES gives wrong results: check the providers in java.security, provider="
                            + siv.cbc.getProvider().getName());
        }
    }

    /** Precomputes the state for associated data, which is authenticated but not encrypted. The order of the parts matters. */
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
     * @param binding the state for the associated data
     * @param bytes holds the plaintext, and space for the tag outside it
     * @param length the length of the plaintext, which may be 0
     * @param tagOffset where the tag is written
     */
    void seal(final Binding binding, final byte[] bytes, final int offset, final int length, final int tagOffset) {
        authenticate(binding, bytes, offset, length);
        LONGS.set(bytes, tagOffset, high);
        LONGS.set(bytes, tagOffset + Long.BYTES, low);
        crypt(bytes, offset, length, high, low);
    }

    /**
     * Decrypts in place and compares the tag in constant time. The arguments are those of {@link #seal}.
     *
     * @return whether the tag is valid; if it is not, the text is zeroed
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

    /** Computes the last step of S2V. The binding holds the steps for the associated data. */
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

    /** Computes the CMAC of a text after XORing its last 16 bytes, if it has that many, with the two given words. */
    private void mac(final byte[] bytes, final int offset, final int length, final long endHigh, final long endLow) {
        final int before = length <= SHORT ? 0 : (length / BLOCK - 1) * BLOCK;
        try {
            for (int at = 0; at < before; at += PIECE) {
                cbc.update(bytes, offset + at, Math.min(PIECE, before - at), out, 0);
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

    /** Finishes the CMAC over the bytes that remain in the input array. */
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
            final int end = cbc.doFinal(in, 0, length, out, 0);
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
                final int given = ecb.update(in, 0, streamLength, out, 0);
                if (given < streamLength) {
                    ecb.doFinal(out, given);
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
        // Compute the last word first, because it overlaps the previous one. This is faster than a loop over the
        // remaining bytes.
        final int last = length - Long.BYTES;
        final long lastWord = (long) LONGS.get(bytes, offset + last) ^ (long) LONGS.get(out, last);
        for (int index = 0; index < last; index += Long.BYTES) {
            LONGS.set(bytes, offset + index, (long) LONGS.get(bytes, offset + index) ^ (long) LONGS.get(out, index));
        }
        LONGS.set(bytes, offset + last, lastWord);
    }

    /** Returns the upper half of the product with x in GF(2^128), the RFC's {@code dbl}. */
    private static long doubledHigh(final long high, final long low) {
        return high << 1 | low >>> (Long.SIZE - 1);
    }

    private static long doubledLow(final long high, final long low) {
        return low << 1 ^ (high >> (Long.SIZE - 1) & DOUBLING_REMAINDER);
    }

    /** Wraps a failure of the provider. No packet can cause one. */
    private static GossipException failed(final GeneralSecurityException cause) {
        return new GossipException("no security provider of this JVM has a working AES implementation", cause);
    }
}
