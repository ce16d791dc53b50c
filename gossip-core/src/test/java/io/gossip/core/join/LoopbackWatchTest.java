package io.gossip.core.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.task.TimedTask;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopbackWatchTest {
    private final Parts parts = new Parts();
    private final Joiner joiner =
            new Joiner(parts.context(), "orders", "v1", Cluster.MS, (hash, address) -> 1, () -> true, 20);
    private final Findings findings = new Findings();

    private LoopbackWatch watch(final String told, final String bound) {
        final RecordingTransport transport = new RecordingTransport(NodeAddress.parse(told));
        transport.bind(NodeAddress.parse(bound));
        transport.name(NodeAddress.parse("shop:7946"), NodeAddress.parse("10.0.0.7:7946"));
        transport.name(NodeAddress.parse("this-laptop:7946"), NodeAddress.parse("127.0.1.1:7946"));
        return new LoopbackWatch(transport, joiner, findings, 0);
    }

    @Test
    void shouldWarnWhenTheNameThatOthersAreToldLeadsToLoopback() {
        final LoopbackWatch watch = watch("web-1:7946", "127.0.1.1:7946");
        assertEquals(0, watch.deadlineNs());
        watch.run(0);
        final Finding found = findings.shown().get(0);
        assertEquals(FindingCode.BOUND_TO_LOOPBACK, found.code());
        assertTrue(found.fact().contains("127.0.1.1:7946") && found.fact().contains("web-1:7946"), found::fact);
        assertTrue(found.remedy().contains("set bind"), found::remedy);
        // Before it lapses.
        assertTrue(watch.deadlineNs() < findings.deadlineNs());
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.7:7946", "shop:7946"})
    void shouldWarnWhenTheDefaultIsKeptAndSeedsAreOnOtherMachines(final String seed) {
        joiner.addSeed(NodeAddress.parse(seed), 0);
        final LoopbackWatch watch = watch("127.0.0.1:7946", "127.0.0.1:7946");
        watch.run(0);
        assertTrue(findings.has(FindingCode.BOUND_TO_LOOPBACK));
        joiner.removeSeed(NodeAddress.parse(seed));
        watch.run(watch.deadlineNs());
        assertEquals(List.of(), findings.shown());
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:7946", "[::1]:7946", "localhost:7946", "a.localhost:7946"})
    void shouldSayNothingWhenAllAreMeantToBeOnThisMachine(final String told) {
        joiner.addSeed(NodeAddress.parse("127.0.0.1:7947"), 0);
        joiner.addSeed(NodeAddress.parse("this-laptop:7946"), 0);
        watch(told, "127.0.0.1:7946").run(0);
        assertEquals(List.of(), findings.shown());
    }

    @Test
    void shouldNeverRunWhenItListensOnANetwork() {
        assertEquals(TimedTask.NEVER, watch("web-1:7946", "10.0.0.1:7946").deadlineNs());
        assertEquals(TimedTask.NEVER, watch("web-1:7946", "[::]:7946").deadlineNs());
    }
}
