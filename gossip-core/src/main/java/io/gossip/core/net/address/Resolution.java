package io.gossip.core.net.address;

import io.gossip.NodeAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;

/**
 * What is known about one destination. Each field is written by the lookup thread in the order below and read by the
 * driving thread: whoever sees a lookup as over sees its outcome.
 */
public final class Resolution {
    private final NodeAddress destination;
    private final boolean isLiteral;
    /** Everywhere it leads, in both forms; both change together. */
    private volatile List<InetSocketAddress> found = List.of();

    /** What look-ups told when the owner of the name was already somewhere else: no news when they tell it again. */
    private volatile List<InetSocketAddress> outdated = List.of();

    private volatile List<NodeAddress> addresses;
    private volatile InetSocketAddress address;
    /** A link-local address that does not say by which interface it is reached, else null. */
    private InetAddress unzoned;

    private volatile boolean isFailed;
    private volatile long lookedUpNs;
    private volatile long expiresNs;
    private volatile boolean isUnderWay;

    private Resolution(final NodeAddress destination, final boolean isLiteral) {
        this.destination = destination;
        this.isLiteral = isLiteral;
        this.addresses = List.of(destination);
    }

    /** @return a name nobody has looked up yet */
    static Resolution ofName(final NodeAddress destination, final long nowNs) {
        final Resolution name = new Resolution(destination, false);
        name.lookedUpNs = nowNs;
        name.expiresNs = nowNs;
        return name;
    }

    /** @return what will not change; failed when the address is null */
    static Resolution ofLiteral(final NodeAddress destination, final InetSocketAddress address) {
        final Resolution literal = new Resolution(destination, true);
        literal.address = address;
        literal.isFailed = address == null;
        return literal;
    }

    /** @return the same for a link-local address without a zone, which may become another one */
    static Resolution ofUnzoned(final NodeAddress destination, final InetAddress host) {
        final Resolution literal = ofLiteral(destination, new InetSocketAddress(host, destination.port()));
        literal.unzoned = host;
        return literal;
    }

    /** Takes the interface by which the address is reached now; allocates nothing when it is the same. Driving thread. */
    void follow(final LinkLocalZones zones) {
        if (unzoned != null) {
            final int zone = zones.of(unzoned);
            if (((Inet6Address) address.getAddress()).getScopeId() != zone) {
                address = new InetSocketAddress(LinkLocalZones.with(unzoned, zone), destination.port());
            }
        }
    }

    /** @return where to send, or null: not known yet, or see {@link #isFailed} */
    public InetSocketAddress address() {
        return address;
    }

    /** @return all addresses of a name, each a destination of its own; the destination itself when it is none, or while none is known */
    public List<NodeAddress> addresses() {
        return addresses;
    }

    /** @return whether the last lookup found nothing; an address found before stays in use all the same */
    public boolean isFailed() {
        return isFailed;
    }

    NodeAddress destination() {
        return destination;
    }

    boolean isLiteral() {
        return isLiteral;
    }

    boolean isDue(final long nowNs) {
        return !isUnderWay && nowNs - expiresNs >= 0;
    }

    /** @return whether the last answer is as old as that, and it is not being looked up */
    boolean isOlderThan(final long ageNs, final long nowNs) {
        return !isUnderWay && nowNs - lookedUpNs >= ageNs;
    }

    void begin() {
        isUnderWay = true;
    }

    /** Nobody is free to look it up: the next use asks again. */
    void giveUp() {
        isUnderWay = false;
    }

    /** @param all from one up, none twice */
    void succeed(final List<InetSocketAddress> all, final long nowNs, final long untilNs) {
        // New objects only for what is new: the JDK's channels compare by the address, and name services turn the order
        // around.
        final Set<InetSocketAddress> told = Set.copyOf(all);
        if (!told.equals(Set.copyOf(found)) && !told.equals(Set.copyOf(outdated))) {
            outdated = List.of();
            use(all);
        }
        isFailed = false;
        lookedUpNs = nowNs;
        expiresNs = untilNs;
        isUnderWay = false;
    }

    private void use(final List<InetSocketAddress> all) {
        found = all;
        addresses = all.stream().map(SourceAddresses::toNodeAddress).toList();
        if (!all.contains(address)) {
            address = all.get(0);
        }
    }

    /** It leads there, whatever was told before. A look-up that ends at the same moment may win; there is another time. */
    void redirect(final InetSocketAddress place) {
        if (!found.contains(place)) {
            outdated = outdated.isEmpty() ? found : outdated;
            use(List.of(place));
        }
    }

    /** Takes the next address of several. A lookup that ends at the same moment may put the first one in its place. */
    void useNext() {
        final List<InetSocketAddress> all = found;
        if (all.size() > 1) {
            address = all.get((all.indexOf(address) + 1) % all.size());
        }
    }

    void fail(final long nowNs, final long untilNs) {
        isFailed = true;
        lookedUpNs = nowNs;
        expiresNs = untilNs;
        isUnderWay = false;
    }
}
