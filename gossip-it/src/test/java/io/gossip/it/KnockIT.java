package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.namespace.Namespaces;
import io.gossip.it.namespace.NetworkNamespaces;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What hinders a node itself from opening a connection says nothing of the process at the other end. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
@Tag("platform")
class KnockIT {
    /** Nobody listens there. */
    private static final String CLOSED = "127.0.0.1:1";

    private static List<String> knock(final Stream<String> prefix, final String... words) {
        final Stream<String> java = Stream.of(
                JavaInstallation.current().launcher(),
                // Else it takes as many as it may, whatever the limit is.
                "-XX:-MaxFDLimit",
                "-cp",
                UserClassPath.udp(),
                KnockProcess.class.getName());
        final FinishedProcess process = FinishedProcess.run(new ProcessBuilder(
                Stream.of(prefix, java, Stream.of(words)).flatMap(part -> part).toList()));
        assertEquals(0, process.exitCode(), process::errors);
        return process.output().lines().toList();
    }

    @Test
    void shouldTakeNoFailureForARefusalWhenThisProcessMayOpenNoMoreFiles() {
        assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "no shell sets limits here");
        assertEquals(
                List.of("refused", "nothing", "refused"),
                knock(
                        Stream.of("/bin/sh", "-c", "ulimit -n 100 && exec \"$@\"", "sh"),
                        CLOSED,
                        "full",
                        CLOSED,
                        "free",
                        CLOSED));
    }

    @Test
    void shouldTakeNoFailureForARefusalWhereThereIsNoWay() {
        NetworkNamespaces.obstacle().ifPresent(reason -> {
            System.out.println("SKIPPED, no network namespaces here: " + reason);
            assumeTrue(false, reason);
        });
        try (Namespaces hosts = new Namespaces()) {
            hosts.add("alone");
            assertEquals(
                    List.of("nothing", "refused"),
                    knock(hosts.commandPrefix("alone").stream(), "10.77.0.1:7946", CLOSED));
        }
    }
}
