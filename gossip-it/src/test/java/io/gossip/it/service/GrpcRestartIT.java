package io.gossip.it.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Behind Spring Cloud's load balancer {@code SpringCloudIT} does the same. */
@Timeout(600)
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class GrpcRestartIT {
    @Test
    void shouldLoseNoCallWhenBothProcessesAreRestartedInTurn() throws Exception {
        try (GrpcOrders orders = new GrpcOrders(Duration.ofMinutes(1));
                ServiceProcesses billing = new ServiceProcesses(orders, 2, orders)) {
            billing.start();
            billing.restartAll();
            billing.requests().close();
            assertEquals(List.of(), billing.requests().failures());
        }
    }
}
