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
 * SRV records (RFC 2782) by the JDK's DNS provider, which remembers nothing: each answer is the servers' present one. Priorities and
 * weights mean nothing here, since all are contacted.
 *
 * @param name fully qualified: the provider knows no search domains
 * @param server URL of the name server, for example {@code dns://10.0.0.10}
 * @param hosts knows the addresses of the targets
 */
record ServiceRecords(String name, String server, NameService hosts) implements SeedSource {
    /** The servers that the system is configured for. */
    static final String SYSTEM = "dns:";

    private static final int PORT_FIELD = 2;
    private static final int TARGET_FIELD = 3;
    private static final int FIELDS = 4;

    /** What DNS answers is text, here and in the provider: no object is made of it. */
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

    /** Of the form {@code priority weight port target.}; the target {@code .} says that the service is not there. The last dot stays: without it a search domain may lead to another host. */
    static Optional<NodeAddress> target(final String entry) throws IOException {
        final String[] fields = entry.split(" ", -1);
        final String target = fields.length == FIELDS ? fields[TARGET_FIELD] : "";
        if (target.isEmpty() || target.equals(".")) {
            return Optional.empty();
        }
        try {
            return Optional.of(NameSeeds.parse(target + ":" + fields[PORT_FIELD]));
        } catch (final InvalidValueException e) {
            throw new IOException("not an address, record='" + entry + "'", e);
        }
    }

    @Override
    public String toString() {
        return "dnssrv+" + name;
    }
}
