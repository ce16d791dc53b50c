package io.gossip.cli.agent;

import io.gossip.GossipEvent;
import io.gossip.GossipException;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.JoinResult;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.cli.control.ControlServer;
import io.gossip.cli.control.RunDirectory;
import io.gossip.cli.hook.HookTrigger;
import io.gossip.core.monitoring.export.Json;
import io.gossip.duties.Duties;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A node with its control socket, from start to departure. It leaves once, whoever asks first: a signal, a request, or
 * the end of its input; others wait for that. Any thread.
 */
public final class RunningAgent implements AutoCloseable {
    private static final Duration EXCHANGE_TIME = Duration.ofSeconds(5);

    /** For the last line, which nobody may be reading. */
    private static final long FAREWELL_MS = 2_000;

    private final AgentSettings settings;
    private final Gossiper gossiper;
    private final Optional<Duties> duties;
    private final ControlServer control;
    private final NoticePrinter printer;
    private final CountDownLatch hasStarted = new CountDownLatch(1);
    private final CountDownLatch end = new CountDownLatch(1);
    private final CountDownLatch isOver = new CountDownLatch(1);
    /** Not those that wait for the end, or bring it about: printing blocks while nobody reads. */
    private final Thread reporter = new Thread(this::report, "gossip-report");

    private boolean hasLeft;
    private boolean wereAllTold;

    private RunningAgent(final AgentSettings settings, final RunDirectory directory, final NoticePrinter printer) {
        this.settings = settings;
        this.printer = printer;
        // Said here in words, before it would be the counters file that is in use.
        directory.requireFree(settings.node());
        this.gossiper = settings.build(directory.countersOf(settings.node()));
        try {
            this.duties = settings.duties().open(gossiper);
            this.control = ControlServer.open(
                    directory, settings.node(), new AgentAdapter(gossiper, this::leave, this::end), EXCHANGE_TIME);
        } catch (final RuntimeException e) {
            gossiper.close();
            throw e;
        }
        // Now: once it runs there may be no thread left.
        reporter.setDaemon(true);
        reporter.start();
    }

    /**
     * Makes the node and its control socket; the node does not run yet.
     *
     * @param settings what it is told
     * @param directory where its control socket is made
     * @param printer prints what happens
     * @return the agent
     * @throws io.gossip.GossipException when a setting is bad or an agent of that id runs already
     */
    public static RunningAgent open(
            final AgentSettings settings, final RunDirectory directory, final NoticePrinter printer) {
        return new RunningAgent(settings, directory, printer);
    }

    /**
     * Starts the node, waits a moment for those to join through, and prints from then on.
     *
     * @throws io.gossip.GossipException when the address cannot be bound
     */
    public void start() {
        settings.hooks().run(gossiper.messenger(), this::onHookFailure);
        try {
            final JoinResult joined = gossiper.start(new GossipStartConfiguration(Map.of(), settings.join()));
            final Notice started = started(joined);
            // Takes the last thread: whoever has read of the start may leave none.
            gossiper.subscribe(this::onEvent);
            printer.print(started);
            hasStarted.countDown();
        } catch (final GossipException e) {
            // Asked to leave while it waited for an answer: no error, and nothing more to do.
            if (!hasLeft()) {
                throw e;
            }
        }
    }

    /** How it is, from when it runs, and at last that it has left. */
    private void report() {
        final HealthNotices notices = new HealthNotices(gossiper.nodeId());
        try {
            while (!isOver.await(1, TimeUnit.SECONDS)) {
                final Optional<Notice> notice =
                        hasStarted.getCount() == 0 ? notices.next(gossiper.health()) : Optional.empty();
                if (notice.isPresent() && !hasLeft()) {
                    printer.print(notice.get());
                }
            }
            printer.print(farewell());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whoever reads the output finds the start first. */
    private void onEvent(final GossipEvent event) {
        try {
            hasStarted.await();
            printer.onEvent(event);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Likewise after the start. */
    private void onHookFailure(final HookTrigger trigger, final String fact) {
        try {
            hasStarted.await();
            if (!hasLeft()) {
                printer.print(new Notice(
                        fact + ", from=" + trigger.from() + " topic=" + trigger.topic(),
                        Notice.event("command-failed")
                                .put("node", gossiper.nodeId().value())
                                .put("from", trigger.from().value())
                                .put("topic", trigger.topic())
                                .put("fact", fact)));
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Notice started(final JoinResult joined) {
        final long pid = ProcessHandle.current().pid();
        final Optional<String> page = gossiper.httpAddress().map(address -> "http://" + address + "/");
        final Json json = Notice.event("started")
                .put("node", gossiper.nodeId().value())
                .put("address", gossiper.address().toString())
                .put("pid", pid)
                .put("socket", control.socket().toString())
                .putTexts("contacted", texts(joined.contacted()))
                .putTexts("refused", texts(joined.failed().keySet()))
                .putTexts("retrying", texts(joined.retrying()));
        page.ifPresent(url -> json.put("http", url));
        return new Notice(
                gossiper.nodeId() + " runs at " + gossiper.address() + ", pid " + pid + ", control socket "
                        + control.socket() + page.map(url -> ", page " + url).orElse("") + words(joined),
                json);
    }

    private static String words(final JoinResult joined) {
        final StringBuilder words = new StringBuilder();
        joined.contacted().forEach(address -> words.append("; joined through ").append(address));
        joined.failed()
                .forEach((address, why) ->
                        words.append("; ").append(address).append(": ").append(why.fact()));
        joined.retrying()
                .forEach(address -> words.append("; no answer yet from ").append(address));
        return words.toString();
    }

    private static Iterable<String> texts(final Collection<NodeAddress> addresses) {
        return addresses.stream().map(NodeAddress::toString).toList();
    }

    /** Says good-bye; at once when that has been said. @return whether all were told in time */
    public synchronized boolean leave() {
        if (!hasLeft) {
            hasLeft = true;
            wereAllTold = stop();
        }
        return wereAllTold;
    }

    private synchronized boolean hasLeft() {
        return hasLeft;
    }

    private boolean stop() {
        try {
            return gossiper.stop(settings.leaveTimeout());
        } catch (final LifecycleException e) {
            // It never ran, so nobody has to be told.
            return true;
        }
    }

    /** Lets {@link #awaitEnd} return. */
    public void end() {
        end.countDown();
    }

    /** Waits until somebody calls {@link #end}. */
    public void awaitEnd() throws InterruptedException {
        end.await();
    }

    private Notice farewell() {
        return new Notice(
                gossiper.nodeId() + (leave() ? " left" : " left, but not all members could be notified in time"),
                Notice.event("left").put("node", gossiper.nodeId().value()).put("toldAll", leave()));
    }

    /** Prints that it has left, once; waits for that, but not for long while nobody reads. */
    public void printFarewell() {
        isOver.countDown();
        try {
            reporter.join(FAREWELL_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Leaves, and releases everything. Idempotent. */
    @Override
    public void close() {
        leave();
        control.close();
        duties.ifPresent(Duties::close);
        gossiper.close();
    }
}
