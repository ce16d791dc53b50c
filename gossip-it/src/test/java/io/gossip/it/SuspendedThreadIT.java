package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.LongValue;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.MethodEntryRequest;
import io.gossip.Gossiper;
import io.gossip.NodeCounter;
import io.gossip.it.process.JavaInstallation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Suspends the threads of a {@link BusyNodeProcess} with a debugger, and checks that its protocol thread keeps answering pings. */
@Tag("long")
class SuspendedThreadIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int SUSPENSIONS = Integer.getInteger("suspensions", 12);

    private static Gossiper peer;
    private static Process process;
    private static VirtualMachine debugged;
    private static ThreadReference protocol;

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        peer = BusyNodeProcess.builder(BusyNodeProcess.PEER).build();
        peer.messenger().answer(BusyNodeProcess.QUESTION, asked -> asked.answer(1L));
        peer.start();
        final ListeningConnector connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(candidate -> candidate.name().equals("com.sun.jdi.SocketListen"))
                .findFirst()
                .orElseThrow();
        final Map<String, Connector.Argument> settings = connector.defaultArguments();
        settings.get("localAddress").setValue("127.0.0.1");
        settings.get("timeout").setValue("" + TIMEOUT.toMillis());
        final String port = connector.startListening(settings).replaceAll(".*:", "");
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.add("-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port);
        command.addAll(List.of(JavaInstallation.errorsOnly(), "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(
                BusyNodeProcess.class.getName(),
                directory.toString(),
                "" + peer.address().port()));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        debugged = connector.accept(settings);
        connector.stopListening(settings);
        debugged.eventQueue().remove(TIMEOUT.toMillis()).resume(); // the start of the JVM
        assertTrue(peer.await(
                store -> store.value(BusyNodeProcess.ID, BusyNodeProcess.READY).isPresent(), TIMEOUT));
        protocol = thread("NodeAgent");
    }

    @AfterEach
    void resumeAll() throws InterruptedException {
        debugged.eventRequestManager().deleteAllBreakpoints();
        resumeAtBreakpoint();
        debugged.resume();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
        peer.close();
    }

    /** The second column has the classes whose monitors that thread shares with the protocol thread, as docs/memory-and-latency.md says. */
    @ParameterizedTest
    @CsvSource({
        "overwriter, ''",
        "large writer, ''",
        "handle reader, ''",
        "record reader, ''",
        "JournalAgent, ''",
        "batch writer, TopicDispatcher MessageSubscription",
        "publisher, TopicDispatcher MessageSubscription",
        "requester, CallbackPool",
        "listener, ChangeRouter EventQueue MessageSubscription"
    })
    void shouldAnswerPingsWhenAThreadIsSuspendedAtARandomCall(final String name, final String sharedMonitors)
            throws Exception {
        final ThreadReference thread = thread(name);
        final Random random = new Random(1);
        for (int i = 0; i < SUSPENSIONS; i++) {
            // A thread that is suspended after a random time would nearly always be idle.
            final MethodEntryRequest call = debugged.eventRequestManager().createMethodEntryRequest();
            call.addThreadFilter(thread);
            call.addClassFilter("io.gossip.*");
            call.addCountFilter(1 + random.nextInt(500));
            call.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
            thread.suspend(); // the only event can be lost if it occurs before enable returns
            call.enable();
            thread.resume();
            awaitSuspension(call);
            assertAnswersPings(thread, Set.of(sharedMonitors.split(" ", -1)));
            thread.resume();
        }
    }

    /** The breakpoint makes each read of the overwrites so slow that another one interferes, as it does in a large record. */
    @Test
    void shouldAnswerPingsWhenTheLockHolderIsSuspendedAndOverwritesSpoilEveryRead() throws Exception {
        final ThreadReference journal = thread("JournalAgent");
        final BreakpointRequest slowRead = breakpoint(protocol, "io.gossip.store.OverwriteTable", "tryReadAll");
        for (int i = 0; i < 3; i++) {
            suspendAt(breakpoint(journal, "io.gossip.store.RecordCopy", "refill"));
            suspendAt(breakpoint(protocol, "io.gossip.core.shell.events.RecordScan", "tryAdvance"));
            final BreakpointRequest underLock = breakpoint(journal, "io.gossip.store.RecordCopy", "addEntries");
            underLock.enable();
            journal.resume();
            awaitSuspension(underLock);
            awaitOverwrite();
            slowRead.enable();
            protocol.resume();
            assertAnswersPings(journal, Set.of());
            slowRead.disable();
            resumeAtBreakpoint();
            journal.resume();
        }
    }

    @Test
    void shouldNoticeWhenPingsAreNotAnswered() throws Exception {
        protocol.suspend();
        assertFalse(awaitAnswers(Duration.ofSeconds(1), Set.of()));
    }

    private static void assertAnswersPings(final ThreadReference suspended, final Set<String> sharedMonitors)
            throws Exception {
        if (!awaitAnswers(TIMEOUT, sharedMonitors)) {
            throw new AssertionError(
                    "no ping is answered, protocol=" + stack(protocol) + " suspended=" + stack(suspended));
        }
    }

    /** Also returns true if the protocol thread waits for one of the monitors. Probes that are under way account for two answers. */
    private static boolean awaitAnswers(final Duration timeout, final Set<String> sharedMonitors) throws Exception {
        final long wanted = probesNotFailed() + 3;
        for (final long startNs = System.nanoTime(); System.nanoTime() - startNs < timeout.toNanos(); ) {
            resumeAtBreakpoint();
            if (probesNotFailed() >= wanted
                    || (protocol.status() == ThreadReference.THREAD_STATUS_MONITOR
                            && sharedMonitors.contains(stack(protocol).get(0)))) {
                return true;
            }
        }
        return false;
    }

    private static long probesNotFailed() {
        final Map<String, Long> counters = peer.counters();
        return counters.get(NodeCounter.PROBES.label()) - counters.get(NodeCounter.PROBES_FAILED.label());
    }

    /** Resumes a thread that has reached a breakpoint, after another overwrite. */
    private static void resumeAtBreakpoint() throws InterruptedException {
        final EventSet events = debugged.eventQueue().remove(10);
        if (events != null) {
            awaitOverwrite();
            events.resume();
        }
    }

    /** Gives up after half a second, because an overwriter that has met a locking write may be waiting for the lock. */
    private static void awaitOverwrite() {
        final long wanted = overwritten() + 2;
        final long startNs = System.nanoTime();
        while (overwritten() < wanted && System.nanoTime() - startNs < 500_000_000) {
            Thread.onSpinWait();
        }
    }

    private static long overwritten() {
        final ReferenceType type =
                debugged.classesByName(BusyNodeProcess.class.getName()).get(0);
        return ((LongValue) type.getValue(type.fieldByName("overwritten"))).value();
    }

    private static BreakpointRequest breakpoint(final ThreadReference thread, final String type, final String method) {
        final BreakpointRequest request = debugged.eventRequestManager()
                .createBreakpointRequest(debugged.classesByName(type)
                        .get(0)
                        .methodsByName(method)
                        .get(0)
                        .location());
        request.addThreadFilter(thread);
        request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        return request;
    }

    private static void suspendAt(final EventRequest request) throws Exception {
        request.enable();
        awaitSuspension(request);
    }

    private static void awaitSuspension(final EventRequest request) throws Exception {
        while (true) {
            final EventSet events = debugged.eventQueue().remove(TIMEOUT.toMillis());
            assertNotNull(events, request::toString);
            if (request.equals(events.iterator().next().request())) {
                debugged.eventRequestManager().deleteEventRequest(request);
                return;
            }
            events.resume();
        }
    }

    /** Finds a thread by its name, or by a class on its stack. */
    private static ThreadReference thread(final String name) throws IncompatibleThreadStateException {
        debugged.suspend();
        try {
            for (final ThreadReference thread : debugged.allThreads()) {
                if (thread.name().equals(name)
                        || (thread.name().startsWith("gossip")
                                && thread.isSuspended()
                                && stack(thread).contains(name))) {
                    return thread;
                }
            }
        } finally {
            debugged.resume();
        }
        throw new AssertionError("no such thread, name=" + name);
    }

    /** Returns the simple class name of each frame, innermost first. */
    private static List<String> stack(final ThreadReference thread) throws IncompatibleThreadStateException {
        thread.suspend();
        try {
            return thread.frames().stream()
                    .map(frame -> frame.location().declaringType().name().replaceAll(".*\\.", ""))
                    .toList();
        } finally {
            thread.resume();
        }
    }
}
