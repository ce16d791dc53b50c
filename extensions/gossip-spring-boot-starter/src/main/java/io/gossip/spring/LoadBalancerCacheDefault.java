package io.gossip.spring;

import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Turns off the cache of Spring Cloud's load balancer, unless the application configures it or does not use this discovery. The cache keeps
 * instances for 35 s to spare a registry server. Here a lookup reads local memory, and the cache would send requests to drained instances.
 */
final class LoadBalancerCacheDefault implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final Map<String, Object> DEFAULTS = Map.of("spring.cloud.loadbalancer.cache.enabled", false);

    @Override
    public void initialize(final ConfigurableApplicationContext context) {
        final ConfigurableEnvironment environment = context.getEnvironment();
        if (environment.getProperty("gossip.enabled", Boolean.class, true)
                && environment.getProperty("spring.cloud.discovery.enabled", Boolean.class, true)
                && ClassUtils.isPresent("io.gossip.services.Services", context.getClassLoader())) {
            environment.getPropertySources().addLast(new MapPropertySource("gossipDefaults", DEFAULTS));
        }
    }
}
