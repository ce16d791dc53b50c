package io.gossip.spring;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.duties.Duties;
import io.gossip.duties.shedlock.GossipLockProvider;
import net.javacrumbs.shedlock.core.LockConfigurationExtractor;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Provides {@link Duties} and a ShedLock provider if the application has gossip-duties and exactly one node. */
@AutoConfiguration(after = GossipAutoConfiguration.class, before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnProperty(prefix = "gossip", name = "enabled", matchIfMissing = true)
@ConditionalOnClass(name = "io.gossip.duties.Duties")
@ConditionalOnSingleCandidate(Gossiper.class)
public class DutyAutoConfiguration {
    /** Prefixes all names with the application's, since other applications in the cluster may use the same names. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    Duties gossipDuties(final Gossiper node, @Value("${spring.application.name:}") final String application) {
        final Duties duties = Duties.of(node);
        try {
            return application.isBlank() ? duties : duties.application(application);
        } catch (final InvalidValueException e) {
            duties.close();
            throw new InvalidValueException(
                    "the application name is not a valid prefix for leases: change spring.application.name, or declare a bean"
                            + " Duties.of(node).application(\"another name\"); " + e.getMessage(),
                    e);
        }
    }

    @Bean
    DutyLifecycle gossipDutyLifecycle(final ConfigurableApplicationContext context) {
        return new DutyLifecycle(context);
    }

    /** Takes the place and the name of Spring Boot's own bean. */
    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    ApplicationAvailabilityBean applicationAvailability(final DutyLifecycle duties) {
        return new VoterAvailability(duties::isVoterStarting);
    }

    /** Creates the lazy bean if voters are configured, because this node must vote even if the application uses no lease. */
    @Bean
    SmartInitializingSingleton gossipVoter(final Gossiper node, final ObjectProvider<Duties> duties) {
        return () -> {
            if (!node.moduleSupport().voters().isEmpty()) {
                duties.getIfUnique();
            }
        };
    }

    /** Applies if the application has ShedLock and no other provider. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "net.javacrumbs.shedlock.core.LockProvider")
    static class Locks {
        @Bean
        @Lazy
        @ConditionalOnMissingBean(LockProvider.class)
        GossipLockProvider gossipLockProvider(final Duties duties) {
            return new GossipLockProvider(duties);
        }

        /** Creates the provider if jobs use locks, so that missing voters fail the start and not the first job. */
        @Bean
        SmartInitializingSingleton gossipLockCheck(
                final ObjectProvider<LockConfigurationExtractor> jobs, final ObjectProvider<LockProvider> locks) {
            return () -> {
                if (jobs.stream().findAny().isPresent()) {
                    locks.getIfUnique();
                }
            };
        }
    }
}
