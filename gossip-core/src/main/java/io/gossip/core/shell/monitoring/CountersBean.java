package io.gossip.core.shell.monitoring;

import io.gossip.GossipException;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ObjectName;

/**
 * One node's counters over JMX, as {@code io.gossip:type=Node,cluster="...",id="..."}: an attribute of type long for each, by its
 * label in one word ({@code packets sent, reliable} is {@code PacketsSentReliable}), and {@code RoundTripNs:} with the id of a peer.
 * Read only, any thread. Not loaded unless asked for: JMX takes a good part of a small node's start-up.
 */
final class CountersBean implements DynamicMBean, Monitor.Registration {
    private final ObjectName name;
    private final Supplier<Map<String, Long>> counters;

    private CountersBean(final ObjectName name, final Supplier<Map<String, Long>> counters) {
        this.name = name;
        this.counters = counters;
    }

    /** @throws GossipException when a node of that name is registered in this process */
    static CountersBean register(final String cluster, final NodeId node, final Supplier<Map<String, Long>> counters) {
        try {
            final CountersBean bean = new CountersBean(
                    new ObjectName("io.gossip:type=Node,cluster=" + ObjectName.quote(cluster) + ",id="
                            + ObjectName.quote(node.value())),
                    counters);
            ManagementFactory.getPlatformMBeanServer().registerMBean(bean, bean.name);
            return bean;
        } catch (final JMException e) {
            throw new GossipException(
                    "cannot be registered with jmx, nodeId=" + node + " clusterId='" + cluster + "'", e);
        }
    }

    @Override
    public void close() {
        try {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
        } catch (final InstanceNotFoundException e) {
            return; // closed before, or somebody else took it out
        } catch (final JMException e) {
            throw new GossipException("cannot be unregistered from jmx, name=" + name, e);
        }
    }

    private Map<String, Long> values() {
        final Map<String, Long> values = new TreeMap<>();
        counters.get().forEach((label, value) -> values.put(attributeOf(label), value));
        return values;
    }

    static String attributeOf(final String label) {
        if (RoundTrips.isOne(label)) {
            return "RoundTripNs:" + RoundTrips.peerOf(label); // as it is: ids may differ in a dash only
        }
        final StringBuilder word = new StringBuilder(label.length());
        boolean isFirst = true;
        for (int i = 0; i < label.length(); i++) {
            final char c = label.charAt(i);
            if (Character.isLetterOrDigit(c)) {
                word.append(isFirst ? Character.toUpperCase(c) : c);
            }
            isFirst = !Character.isLetterOrDigit(c);
        }
        return word.toString();
    }

    @Override
    public Object getAttribute(final String attribute) throws AttributeNotFoundException {
        final Long value = values().get(attribute);
        if (value == null) {
            throw new AttributeNotFoundException("no such counter, attribute='" + attribute + "'");
        }
        return value;
    }

    @Override
    public AttributeList getAttributes(final String[] attributes) {
        final Map<String, Long> values = values();
        final AttributeList found = new AttributeList();
        for (final String attribute : attributes) {
            if (values.containsKey(attribute)) {
                found.add(new Attribute(attribute, values.get(attribute)));
            }
        }
        return found;
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        final MBeanAttributeInfo[] attributes = counters.get().keySet().stream()
                .map(label -> new MBeanAttributeInfo(
                        attributeOf(label), long.class.getName(), description(label), true, false, false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(CountersBean.class.getName(), "Counters of a gossip node", attributes, null, null, null);
    }

    private static String description(final String label) {
        final NodeCounter counter = NodeCounter.of(label);
        final boolean isGauge = counter != null && counter.isGauge() || RoundTrips.isOne(label);
        return isGauge ? label + " (may fall)" : label;
    }

    @Override
    public void setAttribute(final Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException("counters are read only, attribute='" + attribute.getName() + "'");
    }

    @Override
    public AttributeList setAttributes(final AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(final String action, final Object[] parameters, final String[] signature) {
        throw new UnsupportedOperationException("no operations, action='" + action + "'");
    }
}
