package io.gossip;

import io.gossip.spi.Arguments;

/**
 * The limits of a store. A local write that exceeds a limit is refused with an error that names the limit. Received data that exceeds one is
 * dropped and counted. These limits bound the store's memory, whatever peers send.
 *
 * @param maxKeyLength the longest key, in bytes of UTF-8. <p>From 1 to 255
 * @param maxValueLength the longest value, which can be raised to 16 MiB. <p>The transport's {@code maxReliableLength} must be at least 4 KiB
 *     larger
 * @param maxKeysPerOwner the number of live keys that one node may have. <p>From 1 to 1,000,000. Tombstones use the remaining slots, and the
 *     oldest are purged when a write needs one
 * @param maxOwners the number of nodes in the cluster. Further nodes are refused with the problem {@code cluster-full}. <p>From 1 to 1,000,000,
 *     including this node. Members that have left gracefully give way, as they do for {@code maxUndeclaredOwners} and, unless the gain
 *     is negligible, for {@code maxMemory}
 * @param maxUndeclaredOwners in MANAGED membership, the number of nodes that may join before they are declared. Further undeclared nodes are
 *     refused with the problem {@code cluster-full}. <p>From 0 to {@code maxOwners}. Such nodes are hidden until they are declared. With 0, you
 *     must declare nodes before they join
 * @param maxVersionJump the number of versions by which a received record may be ahead of the local replica. A record that is further ahead is
 *     merged only after its owner has confirmed it. <p>From 1 to 2^40. A higher value also admits larger jumps in forged records. A lower value
 *     causes more confirmations, each of which takes a round trip
 * @param maxMemory the direct memory for the replicas, and separately for the node's own record, which can use about half of it. Replicas that
 *     do not fit are refused and counted. <p>From 1 MiB to 64 GiB, allocated as needed. A write that does not fit fails. The JVM's limit
 *     ({@code -XX:MaxDirectMemorySize}, by default the size of the heap) applies as well
 */
public record StoreLimits(
        int maxKeyLength,
        int maxValueLength,
        int maxKeysPerOwner,
        int maxOwners,
        int maxUndeclaredOwners,
        long maxVersionJump,
        long maxMemory)
        implements PlainData {
    private static final int MAX_VALUE_LENGTH = 16 << 20;
    private static final int MAX_COUNT = 1_000_000;

    /** @throws InvalidValueException when a component is out of range */
    public StoreLimits {
        Arguments.inRange(maxKeyLength, 1, StoreKey.MAX_LENGTH, "maxKeyLength");
        Arguments.inRange(maxValueLength, 0, MAX_VALUE_LENGTH, "maxValueLength");
        Arguments.inRange(maxKeysPerOwner, 1, MAX_COUNT, "maxKeysPerOwner");
        Arguments.inRange(maxOwners, 1, MAX_COUNT, "maxOwners");
        Arguments.inRange(maxUndeclaredOwners, 0, MAX_COUNT, "maxUndeclaredOwners");
        Arguments.inRange(maxVersionJump, 1, 1L << 40, "maxVersionJump");
        Arguments.inRange(maxMemory, 1L << 20, 1L << 36, "maxMemory");
    }

    /**
     * {@return keys of 255 bytes, values of 64 KiB, 1,024 keys per owner, 16,384 owners, of whom all may be undeclared, jumps of 2^20, 1
     * GiB}
     */
    public static StoreLimits defaults() {
        return new StoreLimits(StoreKey.MAX_LENGTH, 64 << 10, 1_024, 16_384, 16_384, 1L << 20, 1L << 30);
    }

    /** {@return the same with another limit on the length of a key} */
    public StoreLimits withMaxKeyLength(final int value) {
        return new StoreLimits(
                value, maxValueLength, maxKeysPerOwner, maxOwners, maxUndeclaredOwners, maxVersionJump, maxMemory);
    }

    /** {@return the same with another limit on the length of a value} */
    public StoreLimits withMaxValueLength(final int value) {
        return new StoreLimits(
                maxKeyLength, value, maxKeysPerOwner, maxOwners, maxUndeclaredOwners, maxVersionJump, maxMemory);
    }

    /** {@return the same with another limit on the keys of one owner} */
    public StoreLimits withMaxKeysPerOwner(final int value) {
        return new StoreLimits(
                maxKeyLength, maxValueLength, value, maxOwners, maxUndeclaredOwners, maxVersionJump, maxMemory);
    }

    /** {@return the same with another limit on owners} */
    public StoreLimits withMaxOwners(final int value) {
        return new StoreLimits(
                maxKeyLength, maxValueLength, maxKeysPerOwner, value, maxUndeclaredOwners, maxVersionJump, maxMemory);
    }

    /** {@return the same with another limit on owners that are not declared} */
    public StoreLimits withMaxUndeclaredOwners(final int value) {
        return new StoreLimits(
                maxKeyLength, maxValueLength, maxKeysPerOwner, maxOwners, value, maxVersionJump, maxMemory);
    }

    /** {@return the same with another limit on jumps of a version} */
    public StoreLimits withMaxVersionJump(final long value) {
        return new StoreLimits(
                maxKeyLength, maxValueLength, maxKeysPerOwner, maxOwners, maxUndeclaredOwners, value, maxMemory);
    }

    /** {@return the same with another limit on memory} */
    public StoreLimits withMaxMemory(final long value) {
        return new StoreLimits(
                maxKeyLength, maxValueLength, maxKeysPerOwner, maxOwners, maxUndeclaredOwners, maxVersionJump, value);
    }
}
