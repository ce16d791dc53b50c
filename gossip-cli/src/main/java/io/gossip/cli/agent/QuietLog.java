package io.gossip.cli.agent;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.logging.LogManager;

/**
 * Restricts an agent's log to errors, because the agent prints events itself. The JDK instantiates this class on the first use of
 * logging, so it does not delay start-up.
 */
public final class QuietLog {
    private static final String CLASS = "java.util.logging.config.class";
    private static final String FILE = "java.util.logging.config.file";
    private static final String CONFIGURATION = "handlers=java.util.logging.ConsoleHandler\n.level=SEVERE\n";

    /**
     * Configures logging. Called by the JDK.
     *
     * @throws IOException never, because the configuration is in memory
     */
    public QuietLog() throws IOException {
        LogManager.getLogManager()
                .readConfiguration(new ByteArrayInputStream(CONFIGURATION.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Installs this configuration, unless a system property names another. Call this before anything is logged. */
    public static void install() {
        if (System.getProperty(CLASS) == null && System.getProperty(FILE) == null) {
            System.setProperty(CLASS, QuietLog.class.getName());
        }
    }
}
