package io.gossip.core.shell.monitoring;

import java.util.ResourceBundle;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Logger;

/**
 * Keeps a node's last log lines visible during JVM shutdown. {@code java.util.logging} closes its handlers as soon as the shutdown
 * begins, so this wrapper then prints console lines directly to standard error.
 */
public final class ShutdownLogger implements System.Logger {
    private static volatile boolean isJvmEnding;

    private final System.Logger logger;
    private final Level minLevel;

    private ShutdownLogger(final System.Logger logger, final Level minLevel) {
        this.logger = logger;
        this.minLevel = minLevel;
    }

    /** Signals that the JVM is shutting down, so that the handlers may be closed at any time. */
    public static void onJvmEnding() {
        isJvmEnding = true;
    }

    /** {@return the named logger, wrapped if it writes to the console through {@code java.util.logging}} */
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
        // The JDK also resets the levels during shutdown.
        return isJvmEnding ? level.getSeverity() >= minLevel.getSeverity() : logger.isLoggable(level);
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
