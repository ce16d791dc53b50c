package io.gossip.docs;

import io.gossip.NodeAddress;
import io.gossip.transport.aeron.AeronTransportConfig;
import io.gossip.transport.aeron.DriverConfig;
import io.gossip.transport.aeron.StreamConfig;
import io.gossip.transport.udp.ReliableLaneConfig;
import io.gossip.transport.udp.UdpTransportConfig;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The options of a transport by name. The default is that of the configuration's builder, the meaning that of the records it makes. */
final class OptionTable {
    private static final NodeAddress ANY = new NodeAddress("127.0.0.1", 0);

    /** Names of options say their unit, where it is a time, and some say more than those of the records. */
    private static final Pattern NAME = Pattern.compile("(\\w+?)(Ms|Us)?");

    private static final Map<String, String> SHORT =
            Map.of("maxReliableLength", "maxLength", "driverTimeout", "timeout");

    private OptionTable() {}

    static Table udp() {
        return make(
                "io.gossip.transport.udp.UdpOption",
                UdpTransportConfig.builder(ANY),
                UdpTransportConfig.class,
                ReliableLaneConfig.class);
    }

    /** The options of this transport are the components of one record, which is not public. */
    static Table tcp() {
        try {
            final Class<?> type = Class.forName("io.gossip.transport.tcp.TcpOptions");
            final Method parse = type.getDeclaredMethod("parse", Map.class);
            parse.setAccessible(true);
            final Object defaults = parse.invoke(null, Map.of());
            final Javadoc javadoc = new Javadoc(type.getName());
            final Table table = new Table("option", "default", "meaning");
            for (final RecordComponent option : type.getRecordComponents()) {
                final String name = option.getName();
                table.row(
                        Table.code(name),
                        Hidden.field(defaults, name).toString(),
                        javadoc.component(type.getSimpleName(), name));
            }
            return table;
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("the options of the TCP transport cannot be read", e);
        }
    }

    static Table aeron() {
        return make(
                "io.gossip.transport.aeron.AeronOption",
                AeronTransportConfig.builder(ANY),
                AeronTransportConfig.class,
                StreamConfig.class,
                DriverConfig.class,
                Hidden.call(AeronTransportConfig.builder(ANY), "clientConfig").getClass());
    }

    private static Table make(final String options, final Object builder, final Class<?>... records) {
        final Map<String, String> meanings = new LinkedHashMap<>();
        for (final Class<?> type : records) {
            final Javadoc javadoc = new Javadoc(type.getName());
            Stream.of(type.getRecordComponents())
                    .map(component -> component.getName())
                    .forEach(name -> meanings.putIfAbsent(name, javadoc.component(type.getSimpleName(), name)));
        }
        final Table table = new Table("option", "default", "meaning");
        for (final Enum<?> option : Hidden.constants(options)) {
            final String key = (String) Hidden.field(option, "key");
            final Matcher name = NAME.matcher(key);
            if (!name.matches()) {
                throw new AssertionError(key);
            }
            final String own = name.group(1);
            final String meaning = meanings.getOrDefault(own, meanings.get(SHORT.get(own)));
            table.row(Table.code(key), text(Hidden.field(builder, own), "Us".equals(name.group(2))), meaning);
        }
        return table;
    }

    /** {@return the value as the option takes it} */
    private static String text(final Object value, final boolean isInMicroseconds) {
        if (value instanceof final Duration time) {
            return Long.toString(isInMicroseconds ? time.toNanos() / 1_000 : time.toMillis());
        }
        if (value instanceof final Boolean choice) {
            return choice ? "1" : "0";
        }
        return value.equals(Optional.empty()) ? "" : value.toString();
    }
}
