package io.gossip.core.seal;

import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.ShortBufferException;

/**
 * The JDK's AES, which gives out the last block of an update later only: as a provider may, and that of Bouncy Castle for FIPS does.
 */
public final class HoldingProvider extends Provider {
    private static final long serialVersionUID = 1L;
    private static final int BLOCK = 16;

    HoldingProvider() {
        super("holding", "1", "holds blocks back");
        put("Cipher.AES/CBC/NoPadding", Cbc.class.getName());
        put("Cipher.AES/ECB/NoPadding", Ecb.class.getName());
    }

    /** AES in CBC mode. */
    public static final class Cbc extends Holding {
        /** For the JDK. */
        public Cbc() throws GeneralSecurityException {
            super("AES/CBC/NoPadding");
        }
    }

    /** AES in ECB mode. */
    public static final class Ecb extends Holding {
        /** For the JDK. */
        public Ecb() throws GeneralSecurityException {
            super("AES/ECB/NoPadding");
        }
    }

    static class Holding extends CipherSpi {
        private final Cipher cipher;
        private byte[] held = {};

        Holding(final String transformation) throws GeneralSecurityException {
            cipher = Cipher.getInstance(transformation, "SunJCE");
        }

        private byte[] withHeld(final byte[] input, final int offset, final int length) {
            final byte[] all = Arrays.copyOf(held, held.length + length);
            if (length > 0) {
                System.arraycopy(input, offset, all, held.length, length);
            }
            return all;
        }

        private static int put(final byte[] result, final byte[] output, final int offset) throws ShortBufferException {
            if (result.length > output.length - offset) {
                throw new ShortBufferException("length=" + result.length);
            }
            System.arraycopy(result, 0, output, offset, result.length);
            return result.length;
        }

        @Override
        protected byte[] engineUpdate(final byte[] input, final int offset, final int length) {
            final byte[] all = withHeld(input, offset, length);
            final int given = Math.max(0, (all.length - 1) / BLOCK * BLOCK);
            held = Arrays.copyOfRange(all, given, all.length);
            final byte[] result = cipher.update(all, 0, given);
            return result == null ? new byte[0] : result;
        }

        @Override
        protected int engineUpdate(
                final byte[] input, final int offset, final int length, final byte[] output, final int outputOffset)
                throws ShortBufferException {
            return put(engineUpdate(input, offset, length), output, outputOffset);
        }

        @Override
        protected byte[] engineDoFinal(final byte[] input, final int offset, final int length) {
            final byte[] all = withHeld(input, offset, length);
            held = new byte[0];
            try {
                return cipher.doFinal(all);
            } catch (final GeneralSecurityException e) {
                throw new IllegalStateException("not whole blocks, length=" + all.length, e);
            }
        }

        @Override
        protected int engineDoFinal(
                final byte[] input, final int offset, final int length, final byte[] output, final int outputOffset)
                throws ShortBufferException {
            return put(engineDoFinal(input, offset, length), output, outputOffset);
        }

        @Override
        protected void engineInit(final int mode, final Key key, final SecureRandom random) throws InvalidKeyException {
            cipher.init(mode, key);
        }

        @Override
        protected void engineInit(
                final int mode, final Key key, final AlgorithmParameterSpec parameters, final SecureRandom random)
                throws InvalidKeyException {
            try {
                cipher.init(mode, key, parameters);
            } catch (final GeneralSecurityException e) {
                throw new InvalidKeyException(e);
            }
        }

        @Override
        protected void engineInit(
                final int mode, final Key key, final AlgorithmParameters parameters, final SecureRandom random) {
            throw new UnsupportedOperationException("nobody here asks for it");
        }

        @Override
        protected void engineSetMode(final String mode) {}

        @Override
        protected void engineSetPadding(final String padding) {}

        @Override
        protected int engineGetBlockSize() {
            return BLOCK;
        }

        @Override
        protected int engineGetOutputSize(final int length) {
            return held.length + length;
        }

        @Override
        protected byte[] engineGetIV() {
            return cipher.getIV();
        }

        @Override
        protected AlgorithmParameters engineGetParameters() {
            return cipher.getParameters();
        }
    }
}
