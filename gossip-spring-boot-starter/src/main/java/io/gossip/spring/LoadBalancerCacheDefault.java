package io.gossip.spring;

import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Spring Cloud's load balancer keeps lists of instances for 35 s, which spares it a server. Here there is none, and an instance that has drained
 * would be asked. Whatever the application sets wins.
 */
final class FreshInstances implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final Map<String, Object> DEFAULTS = Map.of("spring.cloud.loadbalancer.cache.enabled", false);

    @Override
    public void initialize(final ConfigurableApplicationContext context) {
        final ConfigurableEnvironment environment = context.getEnvironment();
        if (environment.getProperty("gossip.enabled", Boolean.class, true)
                && ClassUtils.isPresent("io.gossip.services.Services", context.getClassLoader())) {
            environment.getPropertySources().addLast(new MapPropertySource("gossipDefaults", DEFAULTS));
        }
    }
}
