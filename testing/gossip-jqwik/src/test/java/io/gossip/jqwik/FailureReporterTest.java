package io.gossip.jqwik;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class FailureReporterTest {
    static final class Failing {
        @ParameterizedTest
        @ValueSource(longs = {76, 77})
        void simulation(final long seed) {
            assertTrue(seed < 77, "diverged");
        }

        @Property(seed = "4711")
        void property(@ForAll final boolean any) {
            assertTrue(any, "falsified");
        }
    }

    @Test
    void shouldPrintTheAssertionTheSeedAndTheFolderWhenATestFails() {
        final String printed = run(Map.of("test.reports", "some/folder"));
        for (final String expected : List.of("diverged", "seed = 77", "falsified", "seed = 4711", "some/folder")) {
            assertTrue(printed.contains(expected), printed);
        }
        assertFalse(printed.contains("seed = 76"), printed);
    }

    @Test
    void shouldPrintNothingWhenATestLaunchesOtherTests() {
        assertEquals("", run(Map.of()));
    }

    private static String run(final Map<String, String> parameters) {
        final ByteArrayOutputStream console = new ByteArrayOutputStream();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(Failing.class))
                                .configurationParameter("jqwik.reporting.usejunitplatform", "true")
                                .configurationParameters(parameters)
                                .build(),
                        new FailureReporter(new PrintStream(console, true, UTF_8)));
        return console.toString(UTF_8);
    }
}
