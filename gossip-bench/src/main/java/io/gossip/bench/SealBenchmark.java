package io.gossip.bench;

import io.gossip.bench.report.Baseline;
import io.gossip.bench.workload.SealedPair;
import io.gossip.core.wire.PacketDescriptor;
import java.security.GeneralSecurityException;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Encrypts and authenticates a packet between peers that have completed their handshake: a ping, and the longest packet. The core's tests
 * check that this allocates nothing, because here the JVM's own allocation would exceed the limit per operation.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SealBenchmark {
    private static final int BLOCK = 16;
    private static final int KEY_LENGTH = 32;
    /** The bytes that encryption adds to a packet. */
    private static final int ENVELOPE = 40;

    /** A packet and the two peers that exchange it. */
    @State(Scope.Thread)
    public static class Packet {
        @Param({"85", "1360"})
        public int length;

        SealedPair pair;
        long opened;
        private final CRC32C checksum = new CRC32C();
        private byte[] bytes;
        private byte[] text;
        private byte[] out;
        private Cipher chain;
        private Cipher stream;

        @Setup
        public void setUp() throws GeneralSecurityException {
            bytes = new byte[length];
            new SplittableRandom(42).nextBytes(bytes);
            pair = new SealedPair(bytes);
            opened = pair.sealAndOpen();
            // The plaintext in whole blocks. A run id and a sequence number replace the packet's first half block.
            text = new byte[(length + BLOCK / 2 + BLOCK - 1) / BLOCK * BLOCK];
            out = new byte[text.length];
            final SecretKeySpec key = new SecretKeySpec(new byte[KEY_LENGTH], "AES");
            chain = Cipher.getInstance("AES/CBC/NoPadding");
            chain.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(new byte[BLOCK]));
            stream = Cipher.getInstance("AES/ECB/NoPadding");
            stream.init(Cipher.ENCRYPT_MODE, key);
        }

        long checksum() {
            checksum.reset();
            checksum.update(bytes, PacketDescriptor.CLUSTER_HASH_OFFSET, length - PacketDescriptor.CLUSTER_HASH_OFFSET);
            return checksum.getValue();
        }

        byte cipher() throws GeneralSecurityException {
            chain.doFinal(text, 0, text.length, out, 0);
            stream.update(text, 0, text.length, out, 0);
            return out[0];
        }
    }

    @Benchmark
    public int seal(final Packet packet) {
        final int sealed = packet.pair.seal();
        BenchmarkChecks.equal(packet.length + ENVELOPE, sealed, "sealed length");
        return sealed;
    }

    @Benchmark
    public long sealAndOpen(final Packet packet) {
        final long before = packet.opened;
        packet.opened = packet.pair.sealAndOpen();
        BenchmarkChecks.equal(packet.length, packet.opened - before, "opened length");
        return packet.opened;
    }

    @Benchmark
    @Baseline("CRC-32C")
    public long checksum(final Packet packet) {
        return packet.checksum();
    }

    /** The minimum work of AES-SIV: one chained and one unchained AES pass over the text. */
    @Benchmark
    @Baseline(value = "AES", of = "seal")
    public byte cipher(final Packet packet) throws GeneralSecurityException {
        return packet.cipher();
    }
}
