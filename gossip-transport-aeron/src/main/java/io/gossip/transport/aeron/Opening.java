package io.gossip.transport.aeron;

import io.aeron.Aeron;
import io.gossip.NodeAddress;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.core.net.address.AddressResolver.Family;
import io.gossip.core.net.address.AddressResolver.ResolverTimes;
import io.gossip.core.net.address.LinkLocalZones;
import io.gossip.core.net.address.SourceAddresses;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.SocketEvent;
import io.gossip.spi.TransportException;
import io.gossip.spi.address.BindAddress;
import io.gossip.transport.aeron.driver.BorrowedClient;
import io.gossip.transport.aeron.driver.DriverConnection;
import io.gossip.transport.aeron.driver.DriverConnector;
import io.gossip.transport.aeron.driver.DriverSettings;
import io.gossip.transport.aeron.driver.Interrupts;
import io.gossip.transport.aeron.driver.OwnedClient;
import io.gossip.transport.aeron.driver.Waiter;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Assembles a transport. If that fails, nothing stays open. */
final class Opening {
    private static final int DESTINATIONS_REMEMBERED = 16_384;

    /** How long an address may stay in use after a driver should have released it. */
    private static final long BIND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    /** A live driver may be busy with the publications of other clients. A dead one is detected by its heartbeat. */
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private static final int FREE_PORT_ATTEMPTS = 8;
    private static final int INTERRUPTED_ATTEMPTS = 100;
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long PORT_POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final AeronTransportConfig config;
    private final ClientConfig client;
    private final Optional<Supplier<Aeron>> applicationClient;
    private final AeronCounters counters = new AeronCounters();
    private final LongSupplier clock;
    private final ErrorLog errors;
    private AeronLanes lanes;
    private final UseGate gate = new UseGate(() -> lanes.close());

    /** The resources opened so far, the latest first. */
    private final Deque<Runnable> cleanups = new ArrayDeque<>();

    private Opening(
            final AeronTransportConfig config,
            final ClientConfig client,
            final Optional<Supplier<Aeron>> applicationClient) {
        this.config = config;
        this.client = client;
        this.applicationClient = applicationClient;
        final long originNs = System.nanoTime();
        this.clock = () -> System.nanoTime() - originNs;
        this.errors = new ErrorLog(config.bind(), counters, clock);
    }

    static AeronTransport open(
            final AeronTransportConfig config,
            final ClientConfig client,
            final Optional<Supplier<Aeron>> applicationClient) {
        boolean isInterrupted = Interrupts.pause();
        try {
            for (int attempt = 1; ; attempt++) {
                final Opening opening = new Opening(config, client, applicationClient);
                try {
                    return opening.assemble();
                } catch (final RuntimeException e) {
                    // An interrupt stops an Aeron client for good, so only a new one can succeed.
                    if (attempt == INTERRUPTED_ATTEMPTS || !Interrupts.pause()) {
                        throw e;
                    }
                    isInterrupted = true;
                } finally {
                    opening.cleanups.forEach(Runnable::run);
                }
            }
        } catch (final LinkageError e) {
            throw AeronVersions.incompatible(e);
        } finally {
            Interrupts.resume(isInterrupted);
        }
    }

    private AeronTransport assemble() {
        checkEnvironment();
        final InetAddress host = BindAddress.find(config.bind());
        final AddressResolver resolver = resolver(host);
        cleanups.push(resolver::close);
        final OpenSockets sockets = openSelector();
        cleanups.push(sockets::close);
        final NodeResources node = resources(sockets, resolver, host);
        final DriverConnection.Source source = checked(source());
        final DriverConnection connection = source.open();
        cleanups.push(connection::close);
        counters.increment(AeronCounter.DRIVERS_CONNECTED);
        final AeronEndpoint endpoint = bind(connection, host, node);

        final InetSocketAddress bind = new InetSocketAddress(host, endpoint.port());
        final NodeAddress self = advertised(endpoint.port());
        final AeronLanes.Network network = new AeronLanes.Network(bind, self, resolver);
        final Session session = new Session(node, self, connection, endpoint);
        lanes = new AeronLanes(node, network, session, new DriverConnector(source, errors), gate, clock);
        cleanups.clear();
        return new AeronTransport(config, self, counters, gate, lanes);
    }

    private NodeResources resources(final OpenSockets sockets, final AddressResolver resolver, final InetAddress host) {
        final ExitDetection tcp = new ExitDetection(sockets, resolver, host, counters);
        final PeerHistory history = new PeerHistory();
        final ReplyAddressCheck replies = new ReplyAddressCheck(host, resolver);
        final IncomingLane.SenderListener senders = new IncomingLane.SenderListener() {
            @Override
            public void onSender(final NodeAddress sender, final long reservedValue, final long nowNs) {
                history.onResponse(sender);
                tcp.onAnnouncement(sender, reservedValue, nowNs);
            }

            @Override
            public void onEmptyImage(final String sourceHost, final long nowNs) {
                replies.onEmptyImage(sourceHost, nowNs);
            }
        };
        return new NodeResources(
                config,
                client,
                new IncomingLane(
                        config, LaneTraits.bestEffort(config, client, isEmbedded()), counters, gate, resolver, senders),
                new IncomingLane(
                        config, LaneTraits.reliable(config, client, isEmbedded()), counters, gate, resolver, senders),
                tcp,
                replies,
                history,
                new Waiter(sockets, clock, errors),
                counters,
                errors);
    }

    /** Binds the address for UDP and, if possible, for TCP. If both share a number and that is 0, it looks for a port that is free for both. */
    private AeronEndpoint bind(final DriverConnection connection, final InetAddress host, final NodeResources node) {

        final int port = config.bind().port();
        for (int attempt = 1; ; attempt++) {
            final AeronEndpoint endpoint = new AeronEndpoint(connection, new InetSocketAddress(host, port), node);
            cleanups.push(endpoint::close);
            take(connection, endpoint, node.waiter());
            final InetSocketAddress bound = new InetSocketAddress(host, endpoint.port());
            final int tcpPort = client.tcpPortFor(bound.getPort());
            if (tcpPort == 0 && advertised(bound.getPort()).port() != bound.getPort()) {
                // Behind a port mapping, a port that the system chooses cannot be reached.
                node.tcp()
                        .onNotListening(
                                "it has no TCP port behind its port mapping",
                                "set the transport option tcpPort=bind, and map that port for TCP too");
                return endpoint;
            }
            try {
                node.tcp().listen(bound, tcpPort);
                return endpoint;
            } catch (final IOException e) {
                if (port != 0 || tcpPort != bound.getPort() || attempt == FREE_PORT_ATTEMPTS) {
                    counters.increment(AeronCounter.TCP_ERRORS);
                    final String details = "bind=" + SourceAddresses.toNodeAddress(bound) + " tcpPort=" + tcpPort
                            + " cause=" + e.getMessage();
                    final String remedy = "free that TCP port or change the option tcpPort";
                    errors.warn("cannot listen on TCP, so peers will detect the exit of this process only by timeout, "
                            + details + "; " + remedy);
                    node.tcp().onNotListening("it cannot listen on TCP, " + details, remedy);
                    return endpoint;
                }
                endpoint.close();
            }
        }
    }

    private boolean isEmbedded() {
        return applicationClient.isEmpty() && config.driver().aeronDirectory().isEmpty();
    }

    private void checkEnvironment() {
        if (client.checkVersion()) {
            AeronVersions.require(isEmbedded(), errors::warn);
        }
        JvmFlags.require(isEmbedded());
        final String property = System.getProperty("aeron.threading.mode");
        if (isEmbedded() && property != null && !property.equals(client.threadingMode())) {
            errors.warn("the embedded driver does not follow a system property, aeron.threading.mode=" + property
                    + " threadingMode=" + client.threadingMode()
                    + "; set the transport option threadingMode to change it");
        }
    }

    private OpenSockets openSelector() {
        try {
            return OpenSockets.create(event -> {
                if (event != SocketEvent.CLOSED) {
                    counters.increment(
                            event == SocketEvent.OPENED ? AeronCounter.TCP_CONNECTS : AeronCounter.TCP_ERRORS);
                }
            });
        } catch (final IOException e) {
            throw new TransportException("cannot open a selector, bind=" + config.bind() + " cause=" + e, e);
        }
    }

    /** Checks the version at every connection, because an external driver may be replaced while the node runs. */
    private DriverConnection.Source checked(final DriverConnection.Source source) {
        if (isEmbedded() || !client.checkVersion()) {
            return source;
        }
        return () -> {
            final DriverConnection connection = source.open();
            AeronVersions.checkExternalDriver(connection.aeron().countersReader(), errors::warn);
            return connection;
        };
    }

    private DriverConnection.Source source() {
        if (applicationClient.isPresent()) {
            return () -> BorrowedClient.open(applicationClient.get());
        }
        final DriverConfig driver = config.driver();
        final DriverSettings settings = new DriverSettings(
                driver.aeronDirectory(),
                driver.embeddedDirectory().orElseGet(DriverSettings::defaultParent),
                driver.timeout().toMillis(),
                driver.maxPark().toNanos(),
                client.threadingMode());
        return () -> OwnedClient.open(settings, errors);
    }

    /** Waits until the driver has bound the endpoint. A refusal is retried for a while, because a previous socket may still be closing. */
    @SuppressWarnings("ReferenceEquality") // each failure is a new exception
    private void take(final DriverConnection connection, final AeronEndpoint endpoint, final Waiter waiter) {
        final long beginNs = clock.getAsLong();
        final long bindTimeoutNs = bindTimeoutNs(connection);
        if (isEmbedded() && endpoint.bind().getPort() != 0) {
            awaitFreePort(connection, endpoint.bind(), beginNs + bindTimeoutNs);
        }
        long answeredNs = clock.getAsLong();
        long inUseNs = answeredNs;
        RuntimeException known = null;
        while (!endpoint.isReady()) {
            final long nowNs = clock.getAsLong();
            waiter.pollSockets(nowNs);
            connection.drainDriver();
            connection.work(nowNs);
            if (connection.isLost()) {
                throw new TransportException("the media driver was lost, bind=" + config.bind(), null);
            }
            endpoint.work(nowNs);
            if (endpoint.failureOrNull() != known) {
                known = endpoint.failureOrNull();
                answeredNs = nowNs;
                final AddressRefusal refusal = AddressRefusal.of(endpoint.bind());
                inUseNs = refusal == AddressRefusal.OTHER ? inUseNs : nowNs;
                // Only an address that is in use is worth the longer timeout; a wrong channel parameter is not.
                if (refusal == AddressRefusal.NOT_LOCAL
                        || nowNs - beginNs >= bindTimeoutNs
                        || nowNs - inUseNs >= BIND_TIMEOUT_NS) {
                    throw refused(refusal, known);
                }
                OwnedClient.releaseClosedSockets();
            }
            if (nowNs - answeredNs > ANSWER_TIMEOUT_NS) {
                throw new TransportException("the media driver does not answer, bind=" + config.bind(), known);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** Waits without asking the driver, because another node of that driver would log each refusal as an error. */
    private void awaitFreePort(
            final DriverConnection connection, final InetSocketAddress address, final long deadlineNs) {
        while (AddressRefusal.of(address).mayBeInUse() && clock.getAsLong() < deadlineNs && !connection.isLost()) {
            OwnedClient.releaseClosedSockets();
            connection.work(clock.getAsLong());
            LockSupport.parkNanos(PORT_POLL_NS);
        }
    }

    /** An external driver holds the socket of a killed node until that client times out. */
    private long bindTimeoutNs(final DriverConnection connection) {
        return isEmbedded()
                ? BIND_TIMEOUT_NS + OwnedClient.untilSocketsReleasedNs()
                : BIND_TIMEOUT_NS + connection.aeron().context().interServiceTimeoutNs();
    }

    private TransportException refused(final AddressRefusal refusal, final RuntimeException cause) {
        final String parameters =
                client.channelParameters().isEmpty() ? "" : " channelParameters='" + client.channelParameters() + "'";
        return new TransportException(
                refusal.fact() + ", bind=" + config.bind() + parameters + " cause=" + cause.getMessage()
                        + refusal.remedy(),
                cause);
    }

    private NodeAddress advertised(final int port) {
        final NodeAddress told = config.advertise().orElse(config.bind());
        return new NodeAddress(LinkLocalZones.strip(told.host()), told.port() != 0 ? told.port() : port);
    }

    private AddressResolver resolver(final InetAddress host) {
        final ResolverTimes times = new ResolverTimes(
                clock,
                config.resolveTtl().toNanos(),
                config.resolveNegativeTtl().toNanos(),
                DESTINATIONS_REMEMBERED);
        return new AddressResolver(
                InetAddress::getAllByName, family(host), new LinkLocalZones(host), times, this::onResolveFailure);
    }

    private static Family family(final InetAddress host) {
        if (host instanceof Inet4Address) {
            return Family.IPV4;
        }
        return host.isAnyLocalAddress() ? Family.DUAL : Family.IPV6;
    }

    private void onResolveFailure() {
        counters.increment(AeronCounter.RESOLVE_FAILURES);
    }
}
