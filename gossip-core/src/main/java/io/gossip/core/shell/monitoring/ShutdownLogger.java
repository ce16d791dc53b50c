package io.gossip.core.shell.monitoring;

import java.util.ResourceBundle;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Logger;

/**
 * Lets a node log its good-bye when the JVM ends. {@code java.util.logging}, which writes where a program has chosen nothing else, closes its
 * handlers as soon as that begins, and not after the last line. What it would have written to the console goes there directly then.
 */
public final class ShutdownLogger implements System.Logger {
    private static volatile boolean isJvmEnding;

    private final System.Logger logger;
    private final Level least;

    private ShutdownLogger(final System.Logger logger, final Level least) {
        this.logger = logger;
        this.least = least;
    }

    /** From now on lines may come after the last handler has gone. */
    public static void onJvmEnding() {
        isJvmEnding = true;
    }

    /** {@return the logger of that name; around it one of these where the console is written to by the JDK} */
    public static System.Logger named(final String name) {
        final System.Logger logger = System.getLogger(name);
        final boolean isOfJdk = logger.getClass().getModule() == Logger.class.getModule();
        if (!isOfJdk || !isOnConsole(Logger.getLogger(name))) {
            return logger;
        }
        for (final Level level : Level.values()) {
            if (level != Level.ALL && logger.isLoggable(level)) {
                return new ShutdownLogger(logger, level);
            }
        }
        return logger;
    }

    private static boolean isOnConsole(final Logger lowest) {
        for (Logger logger = lowest;
                logger != null;
                logger = logger.getUseParentHandlers() ? logger.getParent() : null) {
            for (final Handler handler : logger.getHandlers()) {
                if (handler instanceof ConsoleHandler) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public String getName() {
        return logger.getName();
    }

    @Override
    public boolean isLoggable(final Level level) {
        // Without its handlers the JDK's logger also forgets its levels.
        return isJvmEnding ? level.getSeverity() >= least.getSeverity() : logger.isLoggable(level);
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String message, final Throwable thrown) {
        logger.log(level, bundle, message, thrown);
        printIfLost(level, message);
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String format, final Object... parameters) {
        logger.log(level, bundle, format, parameters);
        printIfLost(level, format);
    }

    private void printIfLost(final Level level, final String message) {
        if (isJvmEnding && isLoggable(level) && !isOnConsole(Logger.getLogger(getName()))) {
            System.err.println(level + ": " + message);
        }
    }
}
