package io.gossip.it.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import io.gossip.jqwik.FreePorts;
import io.gossip.spi.TransportProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The TCP transport on the class path changes the choice of no program that ran without it. */
@Tag("long")
class TransportChoiceIT {
    private static final String NAMES_TCP = "-Dio.gossip.transport=tcp";

    @Test
    void shouldKeepUdpUnlessTcpIsNamed() {
        assertPrints("with UDP", run(UserClassPath.transports("tcp", "udp")));
        assertPrints("without UDP", run(UserClassPath.transports("tcp", "udp"), NAMES_TCP));
    }

    @Test
    void shouldStillAskForANameWhenUdpAndAeronArePresent() {
        final FinishedProcess run = run(UserClassPath.allTransports());
        assertTrue(run.errors().contains("several transports are available"), run::toString);
        assertTrue(run.errors().contains("present=[aeron, tcp, udp]"), run::toString);
    }

    @Test
    void shouldKeepAnApplicationsOwnTransportOfTheSameName(@TempDir final Path own) throws IOException {
        Files.writeString(
                Files.createDirectories(own.resolve("META-INF/services")).resolve(TransportProvider.class.getName()),
                ChoiceProcess.OwnProvider.class.getName());
        assertPrints("with UDP", run(own + File.pathSeparator + UserClassPath.allTransports(), NAMES_TCP));
        assertPrints("with UDP", run(UserClassPath.allTransports() + File.pathSeparator + own, NAMES_TCP));
    }

    private static void assertPrints(final String expected, final FinishedProcess run) {
        assertEquals(expected, run.output().strip(), run::toString);
    }

    private static FinishedProcess run(final String classPath, final String... flags) {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", classPath, ChoiceProcess.class.getName(), Integer.toString(FreePorts.next())));
        return FinishedProcess.run(new ProcessBuilder(command));
    }
}
