package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeStatus;
import io.gossip.duties.Duties;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyTable;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockConfigurationExtractor;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Timeout(60)
class DutyAutoConfigurationTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static ConfigurableApplicationContext run(final Class<?> application, final String... properties) {
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .registerShutdownHook(false)
                .run(Stream.concat(
                                Stream.of("gossip.bind=127.0.0.1:0", "gossip.node-id=shop-1"),
                                Arrays.stream(properties))
                        .map(property -> "--" + property)
                        .toArray(String[]::new));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Plain {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithJobs {
        /** As {@code @EnableSchedulerLock} makes one. */
        @Bean
        LockConfigurationExtractor jobs() {
            return job -> Optional.empty();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithTwoNodes {
        @Bean
        Gossiper near() {
            return Gossiper.builder().nodeId("a").clusterId("near").build();
        }

        @Bean
        Gossiper far() {
            return Gossiper.builder().nodeId("a").clusterId("far").build();
        }
    }

    @Test
    void shouldVoteAndGiveLocksUnderTheNameOfTheApplication() {
        final Duration atLeast = Duration.ofMinutes(1);
        try (ConfigurableApplicationContext context = run(
                Plain.class,
                "spring.application.name=shop",
                "gossip.expected-members=1",
                "gossip.voters=shop-1",
                "gossip.duty-time=1s")) {
            final LockProvider locks = context.getBean(LockProvider.class);
            final LockConfiguration nightly = new LockConfiguration(Instant.now(), "nightly", atLeast, atLeast);
            final Gossiper node = context.getBean(Gossiper.class);
            assertTrue(node.awaitStatus(NodeStatus.UP, PATIENCE));
            Optional<SimpleLock> lock = locks.lock(nightly);
            while (lock.isEmpty()) {
                assertEquals(NodeStatus.UP, node.selfStatus());
                lock = locks.lock(nightly);
            }
            assertTrue(locks.lock(nightly).isEmpty(), "somebody has it");
            assertTrue(node.await(
                    store -> DutyTable.holder(store, new DutyPart("shop/nightly", 0))
                            .isPresent(),
                    PATIENCE));
            lock.get().unlock();
            assertTrue(node.await(store -> readiness(context) == ReadinessState.ACCEPTING_TRAFFIC, PATIENCE));
        }
    }

    @Test
    void shouldRefuseTrafficWhileItsVoterIsStarting() {
        try (ConfigurableApplicationContext context =
                run(Plain.class, "gossip.expected-members=1", "gossip.voters=shop-1", "gossip.duty-time=10m")) {
            assertEquals(ReadinessState.REFUSING_TRAFFIC, readiness(context));
        }
    }

    /** Returns the state that the default readiness probe reports. */
    private static ReadinessState readiness(final ConfigurableApplicationContext context) {
        return context.getBean(ApplicationAvailability.class).getReadinessState();
    }

    @Test
    void shouldSayAtTheStartThatJobsNeedVoters() {
        assertFails("GOSSIP_VOTERS", WithJobs.class);
    }

    @Test
    void shouldSayWhichNameOfAnApplicationDutiesCannotHave() {
        assertFails(
                "change spring.application.name,", Plain.class, "gossip.voters=shop-1", "spring.application.name=a/b");
    }

    private static void assertFails(final String words, final Class<?> application, final String... properties) {
        final RuntimeException error = assertThrows(
                RuntimeException.class, () -> run(application, properties).close());
        assertTrue(
                Stream.iterate(error, cause -> cause != null, Throwable::getCause)
                        .anyMatch(cause -> String.valueOf(cause).contains(words)),
                error::toString);
    }

    @Test
    void shouldLeaveDutiesOfSeveralNodesToTheApplication() {
        try (ConfigurableApplicationContext context = run(WithTwoNodes.class)) {
            assertEquals(0, context.getBeanNamesForType(Duties.class).length);
        }
    }
}
