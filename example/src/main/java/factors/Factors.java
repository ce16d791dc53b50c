package factors;

import java.util.StringJoiner;

/** Stands in for an expensive computation or query: it takes seconds for some numbers of 18 digits. */
final class Factors {
    private Factors() {}

    /** Returns the prime factors of a number that is at least 2, for example {@code 2 * 2 * 3}. */
    static String of(final long number) {
        final StringJoiner factors = new StringJoiner(" * ");
        long rest = number;
        for (long divisor = 2; divisor <= rest / divisor; divisor++) {
            while (rest % divisor == 0) {
                factors.add(Long.toString(divisor));
                rest /= divisor;
            }
        }
        return rest == 1 ? factors.toString() : factors.add(Long.toString(rest)).toString();
    }
}
