package io.gossip.spring;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.services.Services;
import java.time.Duration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Services, where the application has gossip-services and one node. The application is offered under its own name, and Spring Cloud finds the
 * others. Its own properties decide, too: {@code spring.cloud.discovery.enabled}, for instance.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnProperty(prefix = "gossip", name = "enabled", matchIfMissing = true)
@ConditionalOnClass(name = "io.gossip.services.Services")
@ConditionalOnSingleCandidate(Gossiper.class)
public class ServiceAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    Services gossipServices(final Gossiper node, final GossipProperties properties, final Environment environment) {
        final String zone = environment.getProperty("spring.cloud.loadbalancer.zone", "");
        final Services services = withDrainTime(Services.of(node), properties.drainTime());
        try {
            return zone.isEmpty() ? services : services.zone(zone);
        } catch (final InvalidValueException e) {
            throw new InvalidValueException("change spring.cloud.loadbalancer.zone: " + e.getMessage(), e);
        }
    }

    private static Services withDrainTime(final Services services, final Duration time) {
        try {
            return time == null ? services : services.drainTime(time);
        } catch (final InvalidValueException e) {
            throw new InvalidValueException("change gossip.drain-time: " + e.getMessage(), e);
        }
    }

    @Bean
    @ConditionalOnProperty(name = "spring.cloud.service-registry.auto-registration.enabled", matchIfMissing = true)
    ServiceLifecycle gossipServiceLifecycle(
            final Services services, final Gossiper node, final Environment environment) {
        return new ServiceLifecycle(services, environment, !node.moduleSupport().isOnlooker());
    }

    /** For {@code http://billing} by Spring Cloud's load balancer. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.client.discovery.DiscoveryClient")
    @ConditionalOnProperty(
            name = {"spring.cloud.discovery.enabled", "spring.cloud.discovery.blocking.enabled"},
            matchIfMissing = true)
    static class Blocking {
        @Bean
        DiscoveryClient gossipDiscoveryClient(final Services services) {
            return new ServiceClients.Blocking(services);
        }
    }

    /** The same for applications that do not block. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(
            name = {"org.springframework.cloud.client.discovery.ReactiveDiscoveryClient", "reactor.core.publisher.Flux"
            })
    @ConditionalOnProperty(
            name = {"spring.cloud.discovery.enabled", "spring.cloud.discovery.reactive.enabled"},
            matchIfMissing = true)
    static class Reactive {
        @Bean
        ReactiveDiscoveryClient gossipReactiveDiscoveryClient(final Services services) {
            return new ServiceClients.Reactive(services);
        }
    }
}
