package io.gossip.core.wire;

/**
 * Summarizes a set of members in constant space, so that two nodes can tell whether their sets allow disjoint majorities. The sums are
 * those of the first three powers of the members' hashes, modulo 2^64.
 *
 * @param size the number of members, or 0 if there is nothing to compare
 */
public record MemberSetSummary(int size, long sum, long sumOfSquares, long sumOfCubes) {
    /** The summary of the empty set. */
    public static final MemberSetSummary EMPTY = new MemberSetSummary(0, 0, 0, 0);

    /** Returns the summary of this set with a further member. */
    public MemberSetSummary with(final long hash) {
        return new MemberSetSummary(size + 1, sum + hash, sumOfSquares + hash * hash, sumOfCubes + hash * hash * hash);
    }

    /** Returns whether both summarize the same set. Unlike the first call of a record's {@code equals}, this does not slow a start. */
    public boolean isSameAs(final MemberSetSummary other) {
        return size == other.size && sum == other.sum;
    }

    /**
     * Returns whether a majority of this set and a majority of the other can be disjoint.
     *
     * <p>That is impossible if the sets differ in at most one member, and always possible if they differ in three or more. If they
     * differ in two, it is possible when the size of the smaller set is odd. Common members cancel in the differences of the sums, and
     * each small difference satisfies a polynomial identity that a larger one satisfies only by a collision of hashes.
     */
    public boolean allowsDisjointMajorities(final MemberSetSummary other) {
        if (size < other.size) {
            return other.allowsDisjointMajorities(this);
        }
        if (other.size == 0) {
            return false;
        }
        final long p1 = sum - other.sum;
        final long p2 = sumOfSquares - other.sumOfSquares;
        final long p3 = sumOfCubes - other.sumOfCubes;
        final boolean isEven = other.size % 2 == 0;
        final boolean alwaysOverlap = switch (size - other.size) {
            // The sets are equal, or one member replaces another.
            case 0 -> (p1 == 0 && p2 == 0) || (isEven && 4 * p1 * p3 == 3 * p2 * p2 + p1 * p1 * p1 * p1);
            // One member is added.
            case 1 -> p1 * p1 == p2;
            // Two members are added (Newton's identity for a third elementary symmetric polynomial of 0).
            case 2 -> isEven && p1 * p1 * p1 + 2 * p3 == 3 * p1 * p2;
            default -> false;
        };
        return !alwaysOverlap;
    }
}
