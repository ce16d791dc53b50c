package io.gossip.spring;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Records the library's warnings. It is a filter, because Spring Boot removes all handlers when an application starts. */
final class LogCapture implements AutoCloseable {
    private final Logger logger = Logger.getLogger("io.gossip");
    private final Filter originalFilter = logger.getFilter();
    private final Level originalLevel = logger.getLevel();
    private final List<String> messages = new CopyOnWriteArrayList<>();

    LogCapture() {
        logger.setLevel(Level.WARNING);
        logger.setFilter(record -> {
            messages.add(record.getMessage());
            return false;
        });
    }

    void awaitMessage(final String part) {
        await(part).atMost(Duration.ofSeconds(50)).until(messages::toString, all -> all.contains(part));
    }

    @Override
    public void close() {
        logger.setFilter(originalFilter);
        logger.setLevel(originalLevel);
    }
}
