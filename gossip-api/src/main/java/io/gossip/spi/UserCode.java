package io.gossip.spi;

import io.gossip.GossipException;

/**
 * Isolates failures of application code, such as codecs, listeners and quorum providers. That code may throw anything, including a {@code
 * StackOverflowError} or a {@code LinkageError}. Only the one call fails.
 */
public final class UserCode {
    private UserCode() {}

    /**
     * {@return the throwable as a runtime exception, wrapped if necessary}
     *
     * @param thrown what the application's code threw
     */
    public static RuntimeException failure(final Throwable thrown) {
        return Arguments.notNull(thrown, "thrown") instanceof final RuntimeException expected
                ? expected
                : new GossipException("application code threw an error, cause=" + thrown, thrown);
    }

    /** A sequence of steps that may call application code. */
    public interface Steps {
        /** Runs the next step, and returns whether more remain. */
        boolean tryStep();

        /**
         * Called when a step has thrown. The next step runs afterwards.
         *
         * @param thrown what the step threw
         */
        void onFailure(Throwable thrown);
    }

    /** Runs all steps, even if some throw. After an {@code OutOfMemoryError} it continues once memory is available. */
    public static void run(final Steps steps) {
        Arguments.notNull(steps, "steps");
        Throwable unreported = null;
        boolean isMore = true;
        while (isMore) {
            try {
                if (unreported != null) {
                    steps.onFailure(unreported);
                    unreported = null;
                }
                isMore = steps.tryStep();
            } catch (final Throwable e) {
                // Call nothing here: without memory, linking a method can fail and end the thread.
                unreported = e;
            }
        }
    }
}
