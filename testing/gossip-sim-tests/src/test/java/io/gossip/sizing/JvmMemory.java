package io.gossip.sizing;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The bytes that the JVM uses after a garbage collection. */
public record JvmMemory(long heap, long direct) {
    /** Collects the garbage and measures. */
    public static JvmMemory used() {
        System.gc();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200)); // another thread frees direct memory
        System.gc();
        return new JvmMemory(
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
                ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .filter(pool -> pool.getName().equals("direct"))
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum());
    }

    /** Describes how much the memory has grown since this measurement. */
    public String growthPerNode(final int nodes) {
        final JvmMemory now = used();
        return (now.heap - heap) / nodes / 1_000 + " kB of heap, " + (now.direct - direct) / nodes / 1_000
                + " kB of direct memory";
    }
}
