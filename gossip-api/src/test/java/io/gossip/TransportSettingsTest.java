package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import java.util.Map;
import java.util.Optional;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

class TransportSettingsTest {
    private final GossiperBuilder builder = Gossiper.node("a");

    private IdleStrategy strategy() {
        return builder.operations().idleStrategy().orElseThrow();
    }

    @Test
    void shouldUseTheIdleStrategyThatWasSetLast() {
        assertEquals(Optional.empty(), builder.operations().idleStrategy());
        builder.configured(Map.of("GOSSIP_IDLE_STRATEGY", "Spin"), Map.of());
        assertInstanceOf(BusySpinIdleStrategy.class, strategy());
        builder.idleStrategy(YieldingIdleStrategy.INSTANCE);
        assertSame(YieldingIdleStrategy.INSTANCE, strategy());
        builder.idleStrategy("block");
        assertEquals(Optional.empty(), builder.operations().idleStrategy());
    }

    @Test
    void shouldGiveEachNodeItsOwnStatefulStrategy() {
        builder.idleStrategy("backoff");
        assertInstanceOf(BackoffIdleStrategy.class, strategy());
        assertNotSame(strategy(), strategy());
    }

    @Test
    void shouldListTheNamesWhenOneIsUnknown() {
        final InvalidValueException thrown =
                assertThrows(InvalidValueException.class, () -> builder.idleStrategy("nap"));
        assertTrue(thrown.getMessage().contains("'nap' known=[block, backoff, yield, spin]"), thrown::getMessage);
    }

    @Test
    void shouldRefuseAnIdleStrategyWithoutAThread() {
        builder.agentMode(AgentMode.INVOKER).idleStrategy("spin");
        final InvalidValueException thrown = assertThrows(InvalidValueException.class, builder::configuration);
        assertTrue(thrown.getMessage().contains("agentMode=INVOKER"), thrown::getMessage);
    }

    @Test
    void shouldRefuseAProviderThatContradictsTheName() {
        builder.transport("udp").transportProvider(new TransportProvider() {
            @Override
            public String name() {
                return "pipe";
            }

            @Override
            public Transport open(final TransportConfiguration configuration) {
                throw new AssertionError("the builder must not open a transport");
            }
        });
        final InvalidValueException thrown = assertThrows(InvalidValueException.class, builder::configuration);
        assertTrue(thrown.getMessage().contains("transport='udp' transportProvider='pipe'"), thrown::getMessage);
    }
}
