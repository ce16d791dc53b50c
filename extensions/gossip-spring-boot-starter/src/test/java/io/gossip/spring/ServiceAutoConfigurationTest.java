package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.services.Endpoint;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Spring Boot sets the port when a web server listens; here the test does. */
@Timeout(60)
class ServiceAutoConfigurationTest {
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({GossipAutoConfiguration.class, ServiceAutoConfiguration.class})
    static class Application {}

    private static ConfigurableApplicationContext run(final String... properties) {
        return run(context -> {}, properties);
    }

    private static ConfigurableApplicationContext run(
            final ApplicationContextInitializer<ConfigurableApplicationContext> setUp, final String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .initializers(setUp)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties("spring.application.name=Orders")
                .run(Stream.concat(
                                Stream.of(
                                        "gossip.bind=127.0.0.1:0",
                                        "gossip.node-id=a",
                                        "management.health.gossip.enabled=false"),
                                Arrays.stream(properties))
                        .map(property -> "--" + property)
                        .toArray(String[]::new));
    }

    @Test
    void shouldOfferTheApplicationWhereItsServerListens() {
        final Gossiper node;
        try (ConfigurableApplicationContext context = run(
                "local.server.port=8123",
                "server.ssl.bundle=web",
                "spring.application.version=2.3",
                "spring.cloud.loadbalancer.zone=eu-1")) {
            final Instance own =
                    context.getBean(Services.class).instances("orders").get(0);
            assertEquals(URI.create("https://127.0.0.1:8123"), own.uri());
            assertEquals("eu-1", own.zone());
            assertEquals("2.3", own.version());
            node = context.getBean(Gossiper.class);
        }
        assertEquals(List.of(), Services.of(node).instances("orders"), "it was drained before its server stopped");
    }

    @Test
    void shouldOfferNothingWithoutAServerOrWhenToldSo() {
        for (final String more : List.of("x=y", "spring.cloud.service-registry.auto-registration.enabled=false")) {
            final String port = more.equals("x=y") ? "a=b" : "local.server.port=8123";
            try (ConfigurableApplicationContext context = run(more, port)) {
                assertEquals(List.of(), context.getBean(Services.class).instances("orders"));
            }
        }
    }

    private static int offered(final ConfigurableApplicationContext context) {
        return context.getBean(Services.class).instances("orders").size();
    }

    @Test
    void shouldOfferTheApplicationOnlyWhileItIsReady() {
        final List<Integer> duringWarmUp = new ArrayList<>();
        try (ConfigurableApplicationContext context = run(
                starting -> starting.getBeanFactory().registerSingleton("warmUp", (ApplicationRunner)
                        arguments -> duringWarmUp.add(offered(starting))),
                "local.server.port=8123",
                "gossip.drain-time=0s")) {
            assertEquals(List.of(0), duringWarmUp);
            assertEquals(1, offered(context));
            AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
            assertEquals(1, offered(context));
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            assertEquals(0, offered(context));
            context.stop();
            context.start();
            assertEquals(0, offered(context), "a restart does not make it ready");
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            assertEquals(1, offered(context));
            context.stop();
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            assertEquals(0, offered(context), "its web server is stopped");
            context.start();
            assertEquals(1, offered(context));
        }
    }

    @Test
    void shouldDelayTheShutdownUntilAnEarlierDrainHasEnded() {
        try (ConfigurableApplicationContext context = run("local.server.port=8123", "gossip.drain-time=1h")) {
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            final List<String> calls = new ArrayList<>();
            context.getBean(ServiceLifecycle.class).stop(() -> calls.add("the web server may stop"));
            assertEquals(List.of(), calls);
        }
    }

    @Test
    void shouldRegisterTheAddressesOfItsServers() {
        final List<Object> registered = new ArrayList<>();
        try (ConfigurableApplicationContext context = run(
                starting -> starting.addApplicationListener(event -> {
                    if (event instanceof InstanceRegisteredEvent<?> registration) {
                        registered.add(registration.getConfig());
                    }
                }),
                "local.server.port=8123",
                "server.address=127.0.0.2",
                "local.management.port=8124",
                "management.server.address=127.0.0.3",
                "spring.application.version=2.3",
                "gossip.zone=eu-1")) {
            final Registration registration = context.getBean(Registration.class);
            assertEquals(List.of(registration), registered);
            for (final ServiceInstance instance : List.of(
                    registration,
                    context.getBean(DiscoveryClient.class)
                            .getInstances("orders")
                            .get(0))) {
                assertEquals("a", instance.getInstanceId());
                assertEquals("orders", instance.getServiceId());
                assertEquals(URI.create("http://127.0.0.2:8123"), instance.getUri());
                assertEquals(
                        Map.of(
                                "zone",
                                "eu-1",
                                "version",
                                "2.3",
                                "management.port",
                                "8124",
                                "management.address",
                                "127.0.0.3"),
                        instance.getMetadata());
            }
        }
    }

    @Test
    void shouldOfferNothingAndKeepTheBalancersCacheWhenDiscoveryIsDisabled() {
        try (ConfigurableApplicationContext context =
                run("local.server.port=8123", "spring.cloud.discovery.enabled=false")) {
            assertEquals(0, offered(context));
            assertNull(context.getEnvironment().getProperty("spring.cloud.loadbalancer.cache.enabled"));
            assertEquals(Map.of(), context.getBeansOfType(Registration.class));
            assertEquals(Map.of(), context.getBeansOfType(DiscoveryClient.class));
        }
    }

    @Test
    void shouldPublishAHeartbeatWithANewValueWhenServicesChange() throws InterruptedException {
        final BlockingQueue<Object> values = new LinkedBlockingQueue<>();
        try (ConfigurableApplicationContext context = run(starting -> starting.addApplicationListener(event -> {
            if (event instanceof HeartbeatEvent heartbeat) {
                values.add(heartbeat.getValue());
            }
        }))) {
            final Services services = context.getBean(Services.class);
            final Object first = values.take();
            services.offer("billing", 80);
            final Object second = values.take();
            services.withdraw("billing");
            assertEquals(3, Set.of(first, second, values.take()).size());
        }
    }

    @Test
    @Tag("long")
    void shouldListFailedInstancesOnlyWhileThisNodeIsCutOff() {
        try (ConfigurableApplicationContext context = run();
                Gossiper billing = Gossiper.node("b").bind("127.0.0.1:0").build();
                Gossiper other = Gossiper.node("c").bind("127.0.0.1:0").build()) {
            final Gossiper node = context.getBean(Gossiper.class);
            final DiscoveryClient client = context.getBean(DiscoveryClient.class);
            final Duration timeout = Duration.ofSeconds(20);
            billing.start(node.address());
            other.start(node.address());
            Services.of(billing).offer("billing", 80);
            assertTrue(node.await(
                    store -> store.view().up().size() == 3
                            && !client.getServices().isEmpty(),
                    timeout));
            billing.stop(Duration.ZERO);
            assertTrue(node.await(store -> store.view().up().size() == 2, timeout));
            assertEquals(List.of(), client.getInstances("billing"));
            assertEquals(List.of(), client.getServices());
            other.stop(Duration.ZERO);
            assertTrue(node.await(store -> store.view().up().size() == 1, timeout));
            assertEquals(1, client.getInstances("billing").size());
            assertEquals(List.of("billing"), client.getServices());
        }
    }

    @Test
    void shouldSayWhichNameIsNone() {
        final String message = assertThrows(
                        RuntimeException.class,
                        () -> run("local.server.port=8123", "spring.application.name=" + "x".repeat(101))
                                .close())
                .getCause()
                .toString();
        assertTrue(message.contains("spring.application.name") && message.contains("at most 100 characters"), message);
        final RuntimeException error = assertThrows(
                RuntimeException.class,
                () -> run("spring.cloud.loadbalancer.zone=eu 1").close());
        assertTrue(
                Stream.iterate(error, cause -> cause != null, Throwable::getCause)
                        .anyMatch(cause -> String.valueOf(cause).contains("spring.cloud.loadbalancer.zone: ")),
                error::toString);
    }

    @Test
    @Tag("long")
    void shouldDrainForAsLongAsItIsSet() {
        try (ConfigurableApplicationContext context = run("gossip.drain-time=1h")) {
            final Services services = context.getBean(Services.class);
            services.offer("billing", 80);
            assertThrows(TimeoutException.class, () -> services.drain("billing").get(2, TimeUnit.SECONDS));
        }
    }

    @Test
    void shouldRefuseADrainTimeOutOfRangeAtTheStart() {
        final RuntimeException error = assertThrows(
                RuntimeException.class, () -> run("gossip.drain-time=-1s").close());
        assertTrue(
                Stream.iterate(error, cause -> cause != null, Throwable::getCause)
                        .map(String::valueOf)
                        .anyMatch(cause -> cause.contains("gossip.drain-time: ") && cause.contains("PT-1S")),
                error::toString);
    }

    @Test
    void shouldOfferAnApplicationWithBlanksInItsName() {
        try (ConfigurableApplicationContext context = run(
                "local.server.port=8123",
                "spring.application.name= My \u00a0 Shop ",
                "spring.application.version=2 b7")) {
            final DiscoveryClient client = context.getBean(DiscoveryClient.class);
            assertEquals(List.of("my-shop"), client.getServices());
            final List<ServiceInstance> found = client.getInstances("my-shop");
            assertEquals("2-b7", found.get(0).getMetadata().get("version"));
            assertEquals(found, client.getInstances("My Shop"), "as the application is called");
        }
    }

    /** Spring Cloud asks one registry after the other. */
    @Test
    void shouldKnowNoInstanceOfWhatCanBeNoService() {
        try (ConfigurableApplicationContext context = run()) {
            for (final String name : List.of("", " ", "a\u202eb", "x".repeat(101))) {
                assertEquals(List.of(), context.getBean(DiscoveryClient.class).getInstances(name));
            }
        }
    }

    /** Of others than gossip it may ask a server each time. */
    @Test
    @Tag("long")
    void shouldLeaveTheBalancersCacheAsItIsWithoutANode() {
        try (ConfigurableApplicationContext context = run("gossip.enabled=false")) {
            assertNull(context.getEnvironment().getProperty("spring.cloud.loadbalancer.cache.enabled"));
        }
    }

    @Test
    void shouldAnswerSpringCloud() {
        try (ConfigurableApplicationContext context = run()) {
            context.getBean(Services.class)
                    .zone("eu-2")
                    .offer("billing", Endpoint.at(8443).https().host("::1"));
            final DiscoveryClient client = context.getBean(DiscoveryClient.class);
            final ServiceInstance found = client.getInstances("billing").get(0);
            assertEquals(URI.create("https://[::1]:8443"), found.getUri());
            assertEquals(Map.of("zone", "eu-2"), found.getMetadata());
            assertEquals(List.of("billing"), client.getServices());
            assertEquals(
                    List.of(found),
                    context.getBean(ReactiveDiscoveryClient.class)
                            .getInstances("billing")
                            .collectList()
                            .block());
            assertEquals("false", context.getEnvironment().getProperty("spring.cloud.loadbalancer.cache.enabled"));
        }
        try (ConfigurableApplicationContext context = run("spring.cloud.loadbalancer.cache.enabled=true")) {
            assertEquals("true", context.getEnvironment().getProperty("spring.cloud.loadbalancer.cache.enabled"));
        }
    }

    @Test
    @Tag("long")
    void shouldLogWhyAnApplicationThatStaysUnreadyIsNotOffered() {
        try (LogCapture log = new LogCapture()) {
            final ApplicationRunner blocking = arguments ->
                    log.awaitMessage("service=Orders waited=10s: the readiness state is not ACCEPTING_TRAFFIC");
            try (ConfigurableApplicationContext context = run(
                    starting -> starting.getBeanFactory().registerSingleton("loop", blocking),
                    "local.server.port=8123")) {
                assertEquals(1, offered(context), "it is offered once the runner returns");
            }
        }
    }
}
