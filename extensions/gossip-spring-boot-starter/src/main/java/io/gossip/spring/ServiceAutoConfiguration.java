package io.gossip.spring;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.services.Services;
import io.gossip.spi.name.ZoneRecord;
import java.time.Duration;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Configures service discovery if the application has gossip-services and one node. The application is offered under its own name while it
 * is ready, and Spring Cloud finds the other services. With {@code spring.cloud.discovery.enabled=false} only the {@link Services} bean
 * remains.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnProperty(prefix = "gossip", name = "enabled", matchIfMissing = true)
@ConditionalOnClass(name = "io.gossip.services.Services")
@ConditionalOnSingleCandidate(Gossiper.class)
public class ServiceAutoConfiguration {
    private static final String DISCOVERY = "spring.cloud.discovery.enabled";
    private static final String REGISTRATION = "spring.cloud.service-registry.auto-registration.enabled";
    private static final String ZONE = "spring.cloud.loadbalancer.zone";
    private static final String DISCOVERY_CLIENT = "org.springframework.cloud.client.discovery.DiscoveryClient";

    /** Notified each time the application has been offered. */
    interface OfferListener {
        void onOffered();
    }

    @Bean
    @ConditionalOnMissingBean
    Services gossipServices(final Gossiper node, final GossipProperties properties, final Environment environment) {
        final Services services = withDrainTime(Services.of(node), properties.timeToDrain());
        try {
            return services.zone(zone(node, environment));
        } catch (final InvalidValueException e) {
            throw new InvalidValueException("change " + ZONE + ": " + e.getMessage(), e);
        }
    }

    private static String zone(final Gossiper node, final Environment environment) {
        final String zone = environment.getProperty(ZONE, "");
        return zone.isEmpty()
                ? ZoneRecord.of(node.nodeId(), node.moduleSupport().zone())
                : zone;
    }

    private static Services withDrainTime(final Services services, final Duration time) {
        try {
            return time == null ? services : services.drainTime(time);
        } catch (final InvalidValueException e) {
            throw new InvalidValueException("change gossip.drain-time: " + e.getMessage(), e);
        }
    }

    @Bean
    @ConditionalOnProperty(
            name = {DISCOVERY, REGISTRATION},
            matchIfMissing = true)
    ServiceLifecycle gossipServiceLifecycle(
            final Services services,
            final Gossiper node,
            final ApplicationContext context,
            final ObjectProvider<OfferListener> listeners) {
        return new ServiceLifecycle(
                services,
                new ApplicationEndpoint(node, context.getEnvironment()),
                ReadinessGroup.of(context).orElse(null),
                () -> listeners.forEach(OfferListener::onOffered));
    }

    /** Describes this application to Spring Cloud. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = DISCOVERY_CLIENT)
    @ConditionalOnProperty(
            name = {DISCOVERY, REGISTRATION},
            matchIfMissing = true)
    static class Registering {
        /** If the application also uses another registry, its registration is the one that is injected. */
        @Bean
        @Fallback
        Registration gossipRegistration(final Gossiper node, final Environment environment) {
            return new GossipRegistration(
                    new ApplicationEndpoint(node, environment), node.nodeId(), zone(node, environment));
        }

        /** Spring Cloud reports the health of discovery as unknown until it has received this event. */
        @Bean
        OfferListener gossipRegistrationEvents(final ApplicationContext context) {
            return () ->
                    context.publishEvent(new InstanceRegisteredEvent<>(context, context.getBean("gossipRegistration")));
        }
    }

    /** Describes the other services to Spring Cloud. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = DISCOVERY_CLIENT)
    @ConditionalOnProperty(name = DISCOVERY, matchIfMissing = true)
    static class Discovering {
        private static final String ZONE_CONFIG =
                "org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig";

        @Bean
        ServiceCatalog gossipServiceCatalog(final Services services, final Gossiper node) {
            return new ServiceCatalog(services, node);
        }

        @Bean
        CatalogHeartbeat gossipCatalogHeartbeat(final ServiceCatalog catalog, final ApplicationEventPublisher events) {
            return new CatalogHeartbeat(catalog, events);
        }

        @Bean
        @ConditionalOnProperty(name = "spring.cloud.discovery.blocking.enabled", matchIfMissing = true)
        DiscoveryClient gossipDiscoveryClient(final ServiceCatalog catalog) {
            return new ServiceClients.Blocking(catalog);
        }

        /** Makes the node's zone the default of the load balancer. A default property would miss a zone that is set in code. */
        @Bean
        @ConditionalOnClass(name = ZONE_CONFIG)
        SmartInitializingSingleton gossipLoadBalancerZone(final Gossiper node, final ApplicationContext context) {
            return () -> {
                final String zone = zone(node, context.getEnvironment());
                final Class<?> type = ClassUtils.resolveClassName(ZONE_CONFIG, context.getClassLoader());
                for (final Object bean : context.getBeansOfType(type).values()) {
                    final BeanWrapper config = PropertyAccessorFactory.forBeanPropertyAccess(bean);
                    if (!zone.isEmpty() && ObjectUtils.isEmpty(config.getPropertyValue("zone"))) {
                        config.setPropertyValue("zone", zone);
                    }
                }
            };
        }
    }

    /** Adds the discovery client of applications that do not block. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {DISCOVERY_CLIENT, "reactor.core.publisher.Flux"})
    @ConditionalOnProperty(
            name = {DISCOVERY, "spring.cloud.discovery.reactive.enabled"},
            matchIfMissing = true)
    static class Reactive {
        @Bean
        ReactiveDiscoveryClient gossipReactiveDiscoveryClient(final ServiceCatalog catalog) {
            return new ServiceClients.Reactive(catalog);
        }
    }
}
