package io.gossip.core.shell.seeds;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import io.gossip.spi.address.NameService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * Looks up SRV records (RFC 2782) with the JDK's DNS provider, which has no cache. Priorities and weights are ignored, because all
 * targets are contacted.
 *
 * @param name a fully qualified name, since the provider has no search domains
 * @param server the URL of the name server, for example {@code dns://10.0.0.10}
 * @param hosts resolves the targets
 */
record ServiceRecords(String name, String server, NameService hosts) implements SeedSource {
    /** The servers that the system is configured for. */
    static final String SYSTEM = "dns:";

    private static final int PORT_FIELD = 2;
    private static final int TARGET_FIELD = 3;
    private static final int FIELDS = 4;

    /** The DNS provider returns only text, so JNDI deserialises no object. */
    @SuppressWarnings("BanJNDI")
    @Override
    public Set<NodeAddress> seeds() throws IOException {
        final List<NodeAddress> targets = new ArrayList<>();
        try {
            final DirContext dns = open();
            try {
                final Attribute records =
                        dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
                final NamingEnumeration<?> each = records == null ? null : records.getAll();
                while (each != null && each.hasMore()) {
                    target(each.next().toString()).ifPresent(targets::add);
                }
            } finally {
                dns.close();
            }
        } catch (final NamingException e) {
            throw new IOException("no SRV records, name=" + name + " cause=" + e, e);
        }
        return Names.lookUp(targets, hosts);
    }

    /** JNDI takes no other map. */
    @SuppressWarnings("JdkObsolete")
    private DirContext open() throws NamingException {
        final Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(Context.PROVIDER_URL, server);
        return new InitialDirContext(environment);
    }

    /**
     * Parses {@code priority weight port target.}, where the target {@code .} means no service. The final dot is kept so that no
     * search domain is applied.
     */
    static Optional<NodeAddress> target(final String entry) throws IOException {
        final String[] fields = entry.split(" ", -1);
        final String target = fields.length == FIELDS ? fields[TARGET_FIELD] : "";
        if (target.isEmpty() || target.equals(".")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Names.reachable(NodeAddress.parse(target + ":" + fields[PORT_FIELD]), "seed"));
        } catch (final InvalidValueException e) {
            throw new IOException("not an address, record='" + entry + "'", e);
        }
    }

    @Override
    public String toString() {
        return "dnssrv+" + name;
    }
}
