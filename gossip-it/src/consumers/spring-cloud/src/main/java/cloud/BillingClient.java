package cloud;

import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;

@FeignClient("billing")
public interface BillingClient {
    @GetMapping("/invoice")
    String invoice();
}
