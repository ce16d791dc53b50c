package io.gossip.core.callback;

import io.gossip.spi.PlainText;
import java.lang.System.Logger;
import java.util.ResourceBundle;

/** Ends each line with the id of the cluster, because a process can be a member of several under one node id. */
public final class ClusterLogger implements Logger {
    private final Logger logger;
    private final String suffix;

    private ClusterLogger(final Logger logger, final String clusterId) {
        this.logger = logger;
        this.suffix = " cluster=" + PlainText.of(clusterId);
    }

    /** Returns a logger for the lines of a node. Those of the default cluster stay as they are. */
    public static Logger of(final Logger logger, final String clusterId) {
        return clusterId.equals("default") ? logger : new ClusterLogger(logger, clusterId);
    }

    @Override
    public String getName() {
        return logger.getName();
    }

    @Override
    public boolean isLoggable(final Level level) {
        return logger.isLoggable(level);
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String line, final Throwable thrown) {
        logger.log(level, bundle, line + suffix, thrown);
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String line, final Object... arguments) {
        logger.log(level, bundle, line + suffix, arguments);
    }
}
