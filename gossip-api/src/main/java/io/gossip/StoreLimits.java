package io.gossip;

import io.gossip.spi.Arguments;

/**
 * Bounds of a store. Writes over a limit are refused with an error that names it; over the wire they are dropped and counted. Memory is
 * bounded by these, not by what strangers send.
 *
 * @param maxKeyLength bytes of one key in UTF-8. <p>1 to 255. Writes above it are refused
 * @param maxValueLength bytes of one value, up to 16 MiB. <p>The reliable lane's {@code maxReliableLength} must hold a value and 4 KiB
 * @param maxKeysPerOwner live keys of one node. <p>1 to 1,000,000. Tombstones use the rest, and the oldest are purged when room is needed
 * @param maxOwners nodes in all. Joiners above it are refused as {@code FULL}. <p>1 to 1,000,000, this node included
 * @param maxUndeclaredOwners MANAGED only: nodes that are met before they are declared. Others are refused as {@code FULL}. <p>0 to {@code
 *     maxOwners}. They are hidden until they are declared. 0: declare nodes before they join
 * @param maxVersionJump how far a record may run ahead of what is known. <p>1 to 2^40. More: a forged one may, too. Less: more owners are
 *     asked first, which takes a round trip
 * @param maxMemory bytes outside the heap for the records of others. Above it records are refused and counted. <p>As much again for the own,
 *     whose writes are an error above it; 1 MiB to 64 GiB, taken as needed. The JVM's limit ({@code -XX:MaxDirectMemorySize}, by default the
 *     size of the heap) holds besides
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
