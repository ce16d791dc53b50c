package io.gossip.spi.file;

import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Formats settings for messages, and logs the warning {@code setting in doubt}. Thread-safe. */
public final class SettingLog {
    /** The prefix of every {@linkplain io.gossip.GossipKeys encryption key}. */
    public static final String KEY_PREFIX = "gossip1:";

    private static final int MAX_SHOWN_LENGTH = 64;
    private static final ThreadLocal<Consumer<String>> RECEIVER = new ThreadLocal<>();

    private SettingLog() {}

    /** Returns the start of a value with non-printing characters escaped, or a placeholder if it contains an encryption key. */
    public static String shown(final String value) {
        if (Arguments.notNull(value, "value").contains(KEY_PREFIX)) {
            return "(a key)";
        }
        return PlainText.of(value.length() > MAX_SHOWN_LENGTH ? value.substring(0, MAX_SHOWN_LENGTH) + '…' : value);
    }

    /** Formats a setting with its value and its source. */
    public static String shown(final String name, final String value, final String origin) {
        return shown(name) + "='" + shown(value) + "' from='" + PlainText.of(origin) + "'";
    }

    /**
     * Returns the text of a warning.
     *
     * @param setting names the setting and its value
     * @param reason what is wrong, and the remedy
     */
    public static String warning(final String setting, final String reason) {
        return "setting in doubt, " + Arguments.notNull(setting, "setting") + ": "
                + Arguments.notNull(reason, "reason");
    }

    /** Logs a warning about the value of a setting. */
    public static void warn(final String name, final String value, final String reason) {
        log(warning(Arguments.notNull(name, "name") + "='" + shown(value) + "'", reason));
    }

    /** Logs the text of a warning. */
    public static void log(final String warning) {
        Arguments.notNull(warning, "warning");
        final Consumer<String> receiver = RECEIVER.get();
        if (receiver == null) {
            System.getLogger("io.gossip").log(System.Logger.Level.WARNING, warning);
        } else {
            receiver.accept(warning);
        }
    }

    /**
     * Runs a task, and passes the warnings that it causes on this thread to a receiver instead of the log.
     *
     * @return the result of the task
     */
    public static <T> T redirect(final Consumer<String> receiver, final Supplier<T> task) {
        final Consumer<String> outer = RECEIVER.get();
        RECEIVER.set(Arguments.notNull(receiver, "receiver"));
        try {
            return Arguments.notNull(task, "task").get();
        } finally {
            RECEIVER.set(outer);
        }
    }
}
