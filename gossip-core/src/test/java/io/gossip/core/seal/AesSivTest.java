package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.crypto.Cipher;
import org.junit.jupiter.api.Test;

class AesSivTest {
    private static byte[] hex(final String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    /** @return tag and encrypted text, as the standard writes them */
    private static byte[] seal(final byte[] key, final byte[] text, final byte[]... associated) {
        final AesSiv siv = new AesSiv(key);
        final byte[] bytes = new byte[AesSiv.TAG_LENGTH + text.length];
        System.arraycopy(text, 0, bytes, AesSiv.TAG_LENGTH, text.length);
        siv.seal(siv.bind(associated), bytes, AesSiv.TAG_LENGTH, text.length, 0);
        return bytes;
    }

    private static boolean opens(final byte[] key, final byte[] sealed, final byte[] text, final byte[]... associated) {
        final AesSiv siv = new AesSiv(key);
        final byte[] bytes = sealed.clone();
        final boolean isOpen =
                siv.tryOpen(siv.bind(associated), bytes, AesSiv.TAG_LENGTH, bytes.length - AesSiv.TAG_LENGTH, 0);
        assertArrayEquals(
                isOpen ? text : new byte[text.length], Arrays.copyOfRange(bytes, AesSiv.TAG_LENGTH, bytes.length));
        return isOpen;
    }

    @Test
    void shouldSealAsTheStandardsExamplesS1() {
        assertMatchesTheStandardsExamples();
    }

    private void assertMatchesTheStandardsExamples() {
        AesSiv.selfTest();
        final byte[] key = hex("7f7e7d7c 7b7a7978 77767574 73727170 40414243 44454647 48494a4b 4c4d4e4f");
        final byte[][] associated = {
            hex("00112233 44556677 8899aabb ccddeeff deaddada deaddada ffeeddcc bbaa9988 77665544 33221100"),
            hex("10203040 50607080 90a0"),
            hex("09f91102 9d74e35b d84156c5 635688c0")
        };
        final byte[] text = hex("74686973 20697320 736f6d65 20706c61 696e7465 78742074 6f20656e 63727970"
                + "74207573 696e6720 5349562d 414553");
        final byte[] sealed = hex("7bdb6e3b 432667eb 06f4d14b ff2fbd0f cb900f2f ddbe4043 26601965 c889bf17"
                + "dba77ceb 094fa663 b7a3f748 ba8af829 ea64ad54 4a272e9c 485b62a3 fd5c0d");
        assertArrayEquals(sealed, seal(key, text, associated));
        assertTrue(opens(key, sealed, text, associated));
    }

    /** Around all borders of blocks and pieces, and with keys of all lengths. */
    @Test
    void shouldSealAsAPlainImplementationOfTheStandardS1() throws GeneralSecurityException {
        assertMatchesTheReference();
    }

    private void assertMatchesTheReference() throws GeneralSecurityException {
        final Random random = new Random(5_297);
        for (int length = 0; length < 5_000; length += length < 70 || length % 2_048 > 2_030 ? 1 : 17) {
            final byte[] key = new byte[32 + random.nextInt(3) * 16];
            final byte[] text = new byte[length];
            final byte[] associated = new byte[random.nextInt(40)];
            random.nextBytes(key);
            random.nextBytes(text);
            random.nextBytes(associated);
            final byte[] sealed = seal(key, text, associated);
            assertArrayEquals(new ReferenceSiv(key).seal(text, associated), sealed, "length=" + length);
            assertTrue(opens(key, sealed, text, associated));
        }
    }

    /** Then an update gives less than was put in. */
    @Test
    void shouldSealTheSameWhereTheFirstProviderHoldsBlocksBack() throws GeneralSecurityException {
        final Provider holding = new HoldingProvider();
        Security.insertProviderAt(holding, 1);
        try {
            assertEquals(holding, Cipher.getInstance("AES/CBC/NoPadding").getProvider());
            assertMatchesTheStandardsExamples();
            assertMatchesTheReference();
        } finally {
            Security.removeProvider(holding.getName());
        }
    }

    /** The counter's upper half never changes: the bits that would carry are cleared. */
    @Test
    void shouldOpenWithTheCounterAtItsEnd() throws GeneralSecurityException {
        final byte[] key = new byte[64];
        final byte[] text = new byte[5_000];
        for (int i = 0; i < 2_000; i++) {
            text[0] = (byte) i;
            text[1] = (byte) (i >> 8);
            final byte[] sealed = seal(key, text);
            if (sealed[15] == -1) {
                assertArrayEquals(new ReferenceSiv(key).seal(text), sealed);
            }
        }
    }

    @Test
    void shouldRefuseWhateverBitIsTurned() {
        final byte[] key = new byte[64];
        final byte[] text = hex("00112233445566778899aabbccddeeff0011");
        final byte[] sealed = seal(key, text, text);
        for (int bit = 0; bit < sealed.length * Byte.SIZE; bit++) {
            final byte[] forged = sealed.clone();
            forged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertFalse(opens(key, forged, text, text));
        }
        assertFalse(opens(key, sealed, text), "without the associated data");
    }

    @Test
    void shouldPassTheVectorsOfWycheproofS1() throws IOException {
        int count = 0;
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(AesSivTest.class.getResourceAsStream("wycheproof.txt.gz")),
                StandardCharsets.US_ASCII))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.startsWith("#")) {
                    assertVector(line);
                    count++;
                }
            }
        }
        assertEquals(1_342, count);
    }

    /** Result, key, associated data, text, sealed text; a hyphen for what is empty. */
    private static void assertVector(final String line) {
        final String[] fields = line.replace("-", "").split(" ", 5);
        final byte[][] associated =
                Stream.of(fields[2].split(",", -1)).map(AesSivTest::hex).toArray(byte[][]::new);
        final byte[] key = hex(fields[1]);
        final byte[] text = hex(fields[3]);
        final byte[] sealed = hex(fields[4]);
        final boolean isValid = fields[0].equals("valid");
        assertEquals(isValid, Arrays.equals(sealed, seal(key, text, associated)), line);
        assertEquals(isValid, opens(key, sealed, text, associated), line);
    }
}
