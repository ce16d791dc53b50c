package cloud;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Runs as the service billing, or as a gateway that also calls billing through each client of Spring Cloud. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableFeignClients
public class CloudApplication {
    public static void main(final String... arguments) {
        SpringApplication.run(CloudApplication.class, arguments);
    }

    @Bean
    @LoadBalanced
    RestTemplate restTemplate() {
        return new RestTemplate();
    }

    @Bean
    @LoadBalanced
    WebClient.Builder webClient() {
        return WebClient.builder();
    }

    @EventListener
    void on(final ApplicationStartedEvent event) {
        final Environment environment = event.getApplicationContext().getEnvironment();
        System.out.println("webPort=" + environment.getRequiredProperty("local.server.port"));
    }
}
