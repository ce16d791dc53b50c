package io.gossip.example;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Computes the percentiles of a cluster from the histograms that its nodes publish. */
public final class ClusterLatency {
    static final int DIGITS = 2;
    static final StoreKey<Histogram> LATENCY = StoreKey.of(
            "latency",
            ValueCodec.binary(
                    ClusterLatency::toBytes,
                    bytes -> Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(bytes), 0)));

    static byte[] toBytes(Histogram histogram) {
        ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        return Arrays.copyOf(buffer.array(), histogram.encodeIntoCompressedByteBuffer(buffer));
    }

    /** Publishes the latencies since the last call. Call it at the same interval on all nodes; other threads may keep recording. */
    static void publish(Gossiper node, Recorder recorder) {
        node.updateSelf(LATENCY, recorder.getIntervalHistogram());
    }

    /** Adds the last intervals of all members that are up. */
    static Histogram ofCluster(Gossiper node) {
        Histogram sum = new Histogram(DIGITS);
        node.values(LATENCY).values().forEach(sum::add);
        return sum;
    }

    public static void main(String[] args) {
        try (Gossiper a = Gossiper.node("a").build();
                Gossiper b = Gossiper.node("b").build()) {
            a.start();
            b.start(a.address());
            Recorder atA = new Recorder(DIGITS), atB = new Recorder(DIGITS);
            atA.recordValueWithCount(5, 900);
            atB.recordValueWithCount(200, 100);
            publish(a, atA);
            publish(b, atB);

            a.await(store -> store.values(LATENCY).size() == 2, Duration.ofSeconds(10));
            Histogram all = ofCluster(a);
            System.out.println(all.getValueAtPercentile(50) + " " + all.getValueAtPercentile(99)); // 5 200
        }
    }
}
