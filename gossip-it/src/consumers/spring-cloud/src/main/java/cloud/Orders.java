package cloud;

import java.util.concurrent.Callable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Calls billing by its name, with one route for each client. */
@RestController
@ConditionalOnProperty(name = "spring.application.name", havingValue = "orders")
public class Orders {
    private static final String INVOICE = "http://billing/invoice";

    private final RestTemplate restTemplate;
    private final WebClient webClient;
    private final BillingClient feign;
    private final DiscoveryClient discovery;

    Orders(
            @LoadBalanced final RestTemplate restTemplate,
            @LoadBalanced final WebClient.Builder webClient,
            final BillingClient feign,
            final DiscoveryClient discovery) {
        this.restTemplate = restTemplate;
        this.webClient = webClient.build();
        this.feign = feign;
        this.discovery = discovery;
    }

    @GetMapping("/rest-template")
    Mono<String> restTemplate() {
        return blocking(() -> restTemplate.getForObject(INVOICE, String.class));
    }

    @GetMapping("/web-client")
    Mono<String> webClient() {
        return webClient.get().uri(INVOICE).retrieve().bodyToMono(String.class);
    }

    @GetMapping("/feign")
    Mono<String> feign() {
        return blocking(feign::invoice);
    }

    @GetMapping("/instances")
    String instances() {
        return String.valueOf(discovery.getInstances("billing").size());
    }

    private static Mono<String> blocking(final Callable<String> call) {
        return Mono.fromCallable(call).subscribeOn(Schedulers.boundedElastic());
    }
}
