package io.gossip.testkit.laws;

import java.util.List;
import java.util.function.Supplier;

/** Adds a test method to the failure of a law. Pasted into the test class, it repeats the failure with the same arguments. */
final class Counterexample {
    private Counterexample() {}

    /**
     * Checks a law.
     *
     * @param law the name of its method
     * @param body throws if the law is broken
     * @param arguments supplies the law's arguments as Java expressions; called only after a failure
     */
    static void print(final String law, final Runnable body, final Supplier<List<String>> arguments) {
        try {
            body.run();
        } catch (final RuntimeException | Error e) {
            final String fault = e instanceof AssertionError ? e.getMessage() : e.toString();
            throw new AssertionError(
                    fault + "\n\nThe same as a test, for this class:\n\n"
                            + "    @net.jqwik.api.Example\n"
                            + "    void counterexample() {\n"
                            + "        " + law + "(" + String.join(", ", arguments.get()) + ");\n"
                            + "    }\n",
                    e);
        }
    }

    /** Checks a law whose arguments were printed beforehand, because the code under test may modify them. */
    static void check(final String law, final List<String> arguments, final Runnable body) {
        print(law, body, () -> arguments);
    }
}
