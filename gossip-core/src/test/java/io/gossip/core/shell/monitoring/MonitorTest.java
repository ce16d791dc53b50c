package io.gossip.core.shell.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.CountersFileException;
import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.GossiperConfiguration;
import io.gossip.NodeCounter;
import io.gossip.NodeHealth;
import io.gossip.NodeStatus;
import io.gossip.core.shell.counters.CountersFile;
import io.gossip.core.shell.counters.CountersReading;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.AttributeNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MonitorTest {
    private static final MBeanServer SERVER = ManagementFactory.getPlatformMBeanServer();

    @TempDir
    private Path folder;

    private static GossiperBuilder node(final String id) {
        return Gossiper.builder().nodeId(id).clusterId("monitor");
    }

    private static Set<ObjectName> beans() throws JMException {
        return SERVER.queryNames(new ObjectName("io.gossip:type=Node,cluster=\"monitor\",*"), null);
    }

    @Test
    void shouldShowEachNodeOfTheProcessOverJmxUntilItIsClosed() throws JMException {
        final String odd = "a,b=\"*?\\:é";
        final Gossiper b = node("b").jmx(true).build();
        try (Gossiper a = node(odd).jmx(true).build()) {
            assertEquals(
                    Set.of(odd, "b"),
                    beans().stream()
                            .map(name -> ObjectName.unquote(name.getKeyProperty("id")))
                            .collect(Collectors.toSet()));
            for (final ObjectName name : beans()) {
                assertEquals((long) NodeStatus.NOT_IN_QUORUM.code(), SERVER.getAttribute(name, "OwnStatus"));
                assertThrows(AttributeNotFoundException.class, () -> SERVER.getAttribute(name, "Nonsense"));
                assertEquals(
                        a.counters().size(),
                        Stream.of(SERVER.getMBeanInfo(name).getAttributes())
                                .map(MBeanAttributeInfo::getName)
                                .distinct()
                                .count());
            }
            assertThrows(GossipException.class, () -> node("b").jmx(true).build());
            b.close();
            b.close();
            assertEquals(1, beans().size());
        }
        assertEquals(Set.of(), beans());
    }

    @Test
    void shouldNameAttributesInOneWord() {
        assertEquals("PacketsSentBestEffort", CountersBean.attributeOf("packets sent, best effort"));
        assertEquals("Suspicions99Ns", CountersBean.attributeOf("suspicions, 99 %, ns"));
        assertEquals("TransportPacketsBackPressured", CountersBean.attributeOf("transport packets back-pressured"));
    }

    @Test
    void shouldKeepACountersFileFromBuildToClose() {
        final Path path = folder.resolve("a.counters");
        try (Gossiper a = node("a").countersFile(path).build()) {
            final CountersReading read = CountersReading.read(path);
            assertEquals(a.nodeId(), read.node());
            assertEquals(0, read.heartbeatMs(), "it does not run");
            assertEquals(
                    new TreeSet<>(a.counters().keySet()),
                    read.counters().stream()
                            .map(CountersReading.Counter::label)
                            .collect(Collectors.toCollection(TreeSet::new)));
            for (final NodeCounter counter : NodeCounter.values()) {
                assertTrue(
                        read.counters().stream()
                                .anyMatch(found -> found.typeId() == counter.id()
                                        && found.label().equals(counter.label())
                                        && found.isGauge() == counter.isGauge()),
                        counter::name);
            }
        }
        assertFalse(Files.exists(path));
    }

    /** They can be read of a node that hangs, or has died. */
    @Test
    void shouldKeepWhatIsWrongInTheFile() {
        final Path path = folder.resolve("a.counters");
        final GossiperConfiguration configuration;
        try (Gossiper a = node("a").countersFile(path).build()) {
            configuration = a.configuration();
        }
        final NodeHealth health = new NodeHealth(
                true, false, "Not ready.", List.of(new NodeHealth.Problem("hidden", "b is hidden", "declare it")));
        try (Monitor monitor = Monitor.open(configuration, () -> 5_000, TreeMap::new, () -> health)) {
            monitor.onCycle(1);
            final List<CountersReading.Counter> problems = CountersReading.read(path).counters().stream()
                    .filter(counter -> counter.typeId() == CountersFile.PROBLEM)
                    .toList();
            assertEquals(1, problems.size());
            assertEquals(
                    "problem hidden: b is hidden; declare it", problems.get(0).label());
            assertEquals(1, problems.get(0).value());
        }
    }

    /** A node that cannot be built leaves nothing behind: neither its bean nor the lock of its durable directory. */
    @Test
    void shouldFailAtOnceWhereTheFileCannotBeMade() throws JMException {
        final Path durable = folder.resolve("durable");
        final Path path = folder.resolve("a.counters");
        try (Gossiper a = node("a").countersFile(path).build()) {
            assertTrue(Files.exists(a.configuration().countersFile().orElseThrow()));
            assertThrows(
                    CountersFileException.class,
                    () -> node("b")
                            .jmx(true)
                            .durableDirectory(durable)
                            .countersFile(path)
                            .build());
            assertEquals(Set.of(), beans());
            node("b").durableDirectory(durable).build().close();
        }
    }
}
