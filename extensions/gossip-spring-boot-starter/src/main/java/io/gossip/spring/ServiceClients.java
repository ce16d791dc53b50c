package io.gossip.spring;

import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;

/** The two discovery clients of Spring Cloud. They are separate classes because an application need not have Reactor. */
final class ServiceClients {
    private static final String DESCRIPTION = "members of the gossip cluster";

    private ServiceClients() {}

    record Blocking(ServiceCatalog catalog) implements DiscoveryClient {
        @Override
        public String description() {
            return DESCRIPTION;
        }

        @Override
        public List<ServiceInstance> getInstances(final String serviceId) {
            return catalog.instances(serviceId);
        }

        @Override
        public List<String> getServices() {
            return catalog.names();
        }
    }

    record Reactive(ServiceCatalog catalog) implements ReactiveDiscoveryClient {
        @Override
        public String description() {
            return DESCRIPTION;
        }

        @Override
        public Flux<ServiceInstance> getInstances(final String serviceId) {
            return Flux.defer(() -> Flux.fromIterable(catalog.instances(serviceId)));
        }

        @Override
        public Flux<String> getServices() {
            return Flux.defer(() -> Flux.fromIterable(catalog.names()));
        }
    }
}
