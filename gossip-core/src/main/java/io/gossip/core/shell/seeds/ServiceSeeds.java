package io.gossip.core.shell.seeds;

import io.gossip.InvalidValueException;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import io.gossip.spi.SeedSourceProvider;

/** {@code dnssrv+_service._udp.name}: the SRV records of a fully qualified name, and the addresses of their targets. */
public final class ServiceSeeds implements SeedSourceProvider {
    private static final int MAX_NAME_LENGTH = 253;
    private static final String DNS_MODULE = "jdk.naming.dns";

    /** For ServiceLoader. */
    public ServiceSeeds() {}

    @Override
    public String scheme() {
        return "dnssrv";
    }

    @Override
    public SeedSource open(final String specification) {
        if (specification.length() > MAX_NAME_LENGTH
                || !specification.matches("_[\\w-]+\\._[\\w-]+(\\.[\\w-]+)+\\.?")) {
            throw new InvalidValueException(
                    "must be like dnssrv+_gossip._udp.service.example, with the whole name, seed='dnssrv+"
                            + specification + "'");
        }
        // Not there where the runtime image or the module graph has been cut down to what is required.
        if (ModuleLayer.boot().findModule(DNS_MODULE).isEmpty()) {
            throw new InvalidValueException("SRV records need the module " + DNS_MODULE + ", add it by --add-modules "
                    + DNS_MODULE + " or to the runtime image, seed='dnssrv+" + specification + "'");
        }
        return new ServiceRecords(specification, ServiceRecords.SYSTEM, Names.SYSTEM);
    }
}
