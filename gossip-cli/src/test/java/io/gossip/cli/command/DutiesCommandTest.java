package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.DutySettings;
import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.LocalAgents;
import io.gossip.cli.agent.NoticePrinter;
import io.gossip.cli.agent.RunningAgent;
import io.gossip.cli.control.RunDirectory;
import io.gossip.cli.query.AgentProxy;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** An agent confirms what a member of its cluster does, and tells who that is. */
@Timeout(60)
class DutiesCommandTest {
    private static final Duration DUTY_TIME = Duration.ofSeconds(1);

    @TempDir
    private Path folder;

    private RunDirectory directory() {
        return RunDirectory.open(folder.resolve("gossip"));
    }

    private RunningAgent agent(final String... voters) {
        final AgentSettings settings = LocalAgents.settings(
                "voter", List.of(), HookSettings.NONE, new DutySettings(List.of(voters), Optional.of(DUTY_TIME)));
        final PrintStream to = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        return RunningAgent.open(settings, directory(), new NoticePrinter(to, true, Clock.systemUTC()));
    }

    private String duties(final String... options) {
        final StringWriter out = new StringWriter();
        final CommandLine command = RootCommand.commandLine(Map.of("XDG_RUNTIME_DIR", folder.toString()));
        command.setOut(new PrintWriter(out));
        assertEquals(
                0,
                command.execute(
                        Stream.concat(Stream.of("duties"), Stream.of(options)).toArray(String[]::new)));
        return out.toString();
    }

    @Test
    void shouldListHoldersAndReleaseAReservation() throws InterruptedException {
        try (RunningAgent agent = agent("voter");
                Gossiper worker = Gossiper.builder()
                        .nodeId("worker")
                        .transport("udp")
                        .membershipMode(MembershipMode.OPEN)
                        .expectedMembers(2)
                        .bind("127.0.0.1:0")
                        .dutyTime(DUTY_TIME)
                        .build();
                Duties duties = Duties.of(worker, "voter")) {
            agent.start();
            assertEquals("no duties\n", duties());
            final CountDownLatch hasBegun = new CountDownLatch(1);
            duties.offer("report", new Duty() {
                @Override
                public void begin(final Term term) {
                    hasBegun.countDown();
                }

                @Override
                public void end(final Term term) {
                    // Did nothing.
                }
            });
            final NodeAddress seed =
                    new AgentProxy(directory().socketOf(NodeId.of("voter"))).addressOf(NodeId.of("voter"));
            worker.start();
            worker.joinAsync(List.of(seed)).join();
            assertTrue(hasBegun.await(30, TimeUnit.SECONDS));
            String told = duties();
            while (!told.contains("worker")) {
                told = duties();
            }
            assertTrue(told.matches("DUTY +PARTS +HOLDER +FOR\nreport +- +worker +[0-9]+ s\n"), told);

            final Duration hour = Duration.ofHours(1);
            duties.application("shop")
                    .lock("job", hour)
                    .atLeast(hour)
                    .tryAcquire(hour)
                    .lock()
                    .orElseThrow()
                    .unlock();
            assertTrue(duties("--reservation", "shop/job").startsWith("shop/job is reserved for another "));
            assertTrue(duties("--reservation", "shop/job", "--json").contains("\"reserved\":true"));
            assertTrue(duties("--force-release", "shop/job").startsWith("shop/job has been released"));
            assertEquals("shop/job is not reserved\n", duties("--force-release", "shop/job"));
            duties.lock("shop/job", hour)
                    .tryAcquire(Duration.ofSeconds(30))
                    .lock()
                    .orElseThrow()
                    .close();
        }
    }

    @Test
    void shouldRefuseToConfirmWhatNobodyAsksItFor() {
        assertThrows(InvalidValueException.class, () -> agent("a", "b", "c"));
    }
}
