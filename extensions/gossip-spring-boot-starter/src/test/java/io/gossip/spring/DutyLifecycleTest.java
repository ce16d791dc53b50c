package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

/** An application shuts down while its scheduled job holds a ShedLock lock. */
@Tag("long")
@Timeout(90)
class DutyLifecycleTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration HOUR = Duration.ofHours(1);

    private final CountDownLatch started = new CountDownLatch(1);
    private final CompletableFuture<Void> mayFinish = new CompletableFuture<>();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {}

    private static ConfigurableApplicationContext run(final Gossiper seed, final boolean awaitsTermination) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .registerShutdownHook(false)
                .run(
                        "--gossip.node-id=app",
                        "--gossip.cluster-id=shop",
                        "--gossip.members=voter,app",
                        "--gossip.voters=voter",
                        "--gossip.duty-time=1s",
                        "--gossip.bind=127.0.0.1:0",
                        "--gossip.seeds=" + seed.address(),
                        "--spring.task.scheduling.shutdown.await-termination=" + awaitsTermination,
                        "--spring.task.scheduling.shutdown.await-termination-period=60s");
    }

    private void runJob(final LockingTaskExecutor jobs) {
        final Runnable job = () -> {
            started.countDown();
            mayFinish.join();
        };
        while (started.getCount() > 0 && !mayFinish.isDone()) {
            jobs.executeWithLock(job, new LockConfiguration(Instant.now(), "job", HOUR, Duration.ZERO));
        }
    }

    /** In the last case the job outlasts the hand-over timeout. */
    @ParameterizedTest
    @CsvSource({"false, PT30S", "true, PT30S", "true, PT0.1S"})
    void shouldKeepTheLockUntilTheJobHasFinishedAndReleaseItThen(
            final boolean awaitsTermination, final Duration handOverTimeout) throws Exception {
        try (Gossiper voter = Gossiper.builder()
                        .nodeId("voter")
                        .clusterId("shop")
                        .members("voter", "app")
                        .bind("127.0.0.1:0")
                        .dutyTime(Duration.ofSeconds(1))
                        .build();
                Duties other = Duties.of(voter, "voter")) {
            voter.start();
            try (ConfigurableApplicationContext context = run(voter, awaitsTermination)) {
                context.getBean(Duties.class).handOverTimeout(handOverTimeout);
                final LockingTaskExecutor jobs = new DefaultLockingTaskExecutor(context.getBean(LockProvider.class));
                final Object _ = context.getBean(TaskScheduler.class).schedule(() -> runJob(jobs), Instant.now());
                final Thread closing = new Thread(context::close);
                try {
                    assertTrue(started.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
                    closing.start();
                    assertEquals(
                            LockAttempt.Outcome.HELD_BY_ANOTHER,
                            other.lock("job", HOUR)
                                    .tryAcquire(Duration.ofSeconds(3))
                                    .outcome());
                } finally {
                    mayFinish.complete(null);
                }
                try (FencedLock lock =
                        other.lock("job", HOUR).tryAcquire(TIMEOUT).lock().orElseThrow()) {
                    assertEquals("job", lock.duty());
                }
                closing.join(TIMEOUT.toMillis());
                assertFalse(closing.isAlive());
            }
        }
    }
}
