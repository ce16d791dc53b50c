package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.NodeAddress;
import io.gossip.jqwik.DriverFolder;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import io.gossip.testkit.transport.TransportContract;
import io.gossip.testkit.transport.TransportProviderContract;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** The contract for each way of running the driver, over IPC and over the network. */
class AeronTransportContractTest {
    @DriverFolder
    static Path folder;

    /** Keeps the driver running from one test to the next: most tests are over before one has started. */
    private static Transport keeper;

    @BeforeAll
    static void startDriver() {
        keeper = openAt(new NodeAddress("127.0.0.1", 0));
    }

    @BeforeEach
    void warmUpBeforeMeasuringAllocation(final TestInfo test) {
        if (test.getTestMethod().orElseThrow().getName().equals("shouldAllocateNothingInSteadyState")) {
            PollerWarmUp.run(folder);
        }
    }

    @AfterAll
    static void endDriver() {
        keeper.close();
    }

    private static Transport openAt(final NodeAddress bind) {
        return AeronTransport.open(
                AeronTransportConfig.builder(bind).embeddedDirectory(folder).build());
    }

    @Nested
    @Tag("long")
    @Tag("platform")
    class MemoryTest extends TransportContract {
        @Override
        protected boolean testsOptionalMethods() {
            return true;
        }

        @Override
        protected Transport open() {
            return openAgain(new NodeAddress("127.0.0.1", 0));
        }

        @Override
        protected Transport openAgain(final NodeAddress address) {
            return openAt(address);
        }

        @Override
        protected List<Path> directories() {
            return List.of(folder);
        }
    }

    @Nested
    class NetworkTest extends TransportProviderContract {
        @Override
        protected boolean testsOptionalMethods() {
            return true;
        }

        @Override
        protected TransportProvider provider() {
            return new AeronTransportProvider();
        }

        @Override
        protected Map<String, String> options() {
            return Map.of("embeddedDirectory", folder.toString(), "ipc", "0");
        }

        @Override
        protected List<Path> directories() {
            return List.of(folder);
        }
    }

    /** Opens all transports of a test with one provider and one set of options. */
    abstract static class ProviderContract extends TransportContract {
        abstract TransportProvider provider();

        abstract Map<String, String> options();

        @Override
        protected boolean testsOptionalMethods() {
            return true;
        }

        @Override
        protected Transport open() {
            return openAgain(new NodeAddress("127.0.0.1", 0));
        }

        @Override
        protected Transport openAgain(final NodeAddress address) {
            return provider().open(new TransportConfiguration(address, Optional.empty(), options()));
        }
    }

    @Nested
    @Tag("long")
    @TestInstance(Lifecycle.PER_CLASS)
    class DriverThreadTest extends ProviderContract {
        private Transport threadKeeper;

        @BeforeAll
        void start() {
            threadKeeper = open();
        }

        @AfterAll
        void end() {
            threadKeeper.close();
        }

        @Override
        TransportProvider provider() {
            return new AeronTransportProvider();
        }

        @Override
        Map<String, String> options() {
            return Map.of(
                    "embeddedDirectory", folder.toString(), "threadingMode", "SHARED", "ipc", "0", "maxParkUs", "1000");
        }
    }

    @Nested
    @Tag("long")
    @TestInstance(Lifecycle.PER_CLASS)
    class ExternalDriverTest extends ProviderContract {
        private final Path directory = folder.resolve("external");
        private final DriverProcess driver = new DriverProcess(directory);

        @BeforeAll
        void start() {
            driver.start();
        }

        @AfterAll
        void end() {
            driver.close();
        }

        @Override
        TransportProvider provider() {
            return new AeronTransportProvider();
        }

        @Override
        Map<String, String> options() {
            return Map.of("aeronDirectory", directory.toString(), "driverTimeoutMs", "30000");
        }
    }

    @Nested
    @Tag("long")
    @TestInstance(Lifecycle.PER_CLASS)
    class ApplicationClientTest extends ProviderContract {
        private ApplicationAeron application;

        @BeforeAll
        void start() {
            application = new ApplicationAeron(folder.resolve("application"));
        }

        @AfterAll
        void end() {
            try (ApplicationAeron closing = application) {
                assertFalse(closing.client().isClosed());
            }
        }

        @Override
        TransportProvider provider() {
            return AeronTransportProvider.using(application.client());
        }

        @Override
        Map<String, String> options() {
            return Map.of();
        }
    }
}
