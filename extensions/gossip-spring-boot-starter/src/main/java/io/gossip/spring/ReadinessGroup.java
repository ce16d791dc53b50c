package io.gossip.spring;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Reads the health group behind {@code /actuator/health/readiness}. Spring Boot 3 and 4 have its types in different packages. */
final class ReadinessGroup {
    private static final String NAME = "readiness";

    /** The status codes for which Spring Boot answers a probe with 503 by default. */
    private static final List<String> NOT_READY = List.of("DOWN", "OUT_OF_SERVICE");

    private ReadinessGroup() {}

    /** Returns a check that is true unless the group is down, or nothing if the application has not configured the group. */
    static Optional<BooleanSupplier> of(final ApplicationContext context) {
        if (!Binder.get(context.getEnvironment())
                .bind("management.endpoint.health.group." + NAME + ".include", Bindable.listOf(String.class))
                .isBound()) {
            return Optional.empty();
        }
        final ClassLoader loader = context.getClassLoader();
        if (ClassUtils.isPresent("org.springframework.boot.actuate.health.HealthEndpoint", loader)) {
            return Optional.of(
                    () -> Boot3.status(context).filter(NOT_READY::contains).isEmpty());
        }
        if (ClassUtils.isPresent("org.springframework.boot.health.actuate.endpoint.HealthEndpoint", loader)
                && ClassUtils.isPresent("org.springframework.boot.actuate.endpoint.EndpointId", loader)) {
            return Optional.of(
                    () -> Boot4.status(context).filter(NOT_READY::contains).isEmpty());
        }
        return Optional.empty();
    }

    private static final class Boot3 {
        static Optional<String> status(final ApplicationContext context) {
            return Optional.ofNullable(
                            context.getBeanProvider(org.springframework.boot.actuate.health.HealthEndpoint.class)
                                    .getIfUnique())
                    .map(endpoint -> endpoint.healthForPath(NAME))
                    .map(health -> health.getStatus().getCode());
        }
    }

    private static final class Boot4 {
        static Optional<String> status(final ApplicationContext context) {
            return Optional.ofNullable(context.getBeanProvider(
                                    org.springframework.boot.health.actuate.endpoint.HealthEndpoint.class)
                            .getIfUnique())
                    .map(endpoint -> endpoint.healthForPath(NAME))
                    .map(health -> health.getStatus().getCode());
        }
    }
}
