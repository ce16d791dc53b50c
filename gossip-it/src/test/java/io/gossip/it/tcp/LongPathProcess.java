package io.gossip.it.tcp;

import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.duties.Duties;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Runs a lock holder at one end of a {@link LongPath} and two more voters at the other, under a load, and prints the results. */
public final class LongPathProcess {
    private static final String MEMBERS = "n[0-2]";
    private static final Topic<String> SAMPLES = Topic.utf8("samples");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final String DROPPED = "transport packets back-pressured";
    private static final String VALUE = "x".repeat(1_000);
    private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final int COMPILING_REQUESTS = 1_500;
    private static final int WARM_UP_SECONDS = 8;
    private static final int MEASURED_SECONDS = 20;

    /** The messages of the holder, each of 1,000 bytes. */
    enum Load {
        /** Keeps 400 requests open to one voter. */
        REQUESTS_TO_ONE,
        /** Keeps 512 requests open to both voters together. */
        REQUESTS_TO_BOTH,
        /** Sends 400 one-way messages a second to both voters together, which is within the default rate. */
        MESSAGES,
        /** The voters send those messages to the holder instead. */
        MESSAGES_TO_HOLDER
    }

    private final List<Gossiper> nodes = new ArrayList<>();
    private final AtomicLong answers = new AtomicLong();
    private final AtomicLong failedMembers = new AtomicLong();
    private final AtomicBoolean isLockLost = new AtomicBoolean();
    private final Set<String> problems = new TreeSet<>();
    private final Load load;
    private final Semaphore openRequests;
    private int sent;

    private LongPathProcess(final Load load) {
        this.load = load;
        this.openRequests = new Semaphore(load == Load.REQUESTS_TO_ONE ? 400 : 512);
    }

    /** The argument is the load. The class path selects the transport. */
    public static void main(final String[] arguments) throws InterruptedException {
        final LongPathProcess process = new LongPathProcess(Load.valueOf(arguments[0]));
        try {
            process.start();
            process.measure();
        } catch (final RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private void start() throws InterruptedException {
        final List<Duties> duties = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            final Gossiper node = Gossiper.node("n" + i)
                    .members(MEMBERS)
                    .clusterId("far")
                    .bind((i == 0 ? LongPath.NEAR : LongPath.FAR) + ":" + (7_000 + i))
                    .seeds(LongPath.NEAR + ":7000")
                    .build();
            duties.add(Duties.of(node, MEMBERS));
            node.messenger().subscribe(SAMPLES, message -> {});
            node.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
            node.start();
            nodes.add(node);
        }
        for (final Gossiper node : nodes) {
            if (!node.await(store -> store.view().quorum().up() == nodes.size(), SETUP_TIMEOUT)) {
                throw new IllegalStateException("the cluster has not formed, view=" + node.view());
            }
            node.subscribe(event -> failedMembers.addAndGet(event instanceof GossipEvent.MemberFailed ? 1 : 0));
        }
        compileRequestPath();
        duties.get(0)
                .lock("job", Duration.ofMinutes(5))
                .tryAcquire(SETUP_TIMEOUT)
                .lock()
                .orElseThrow()
                .onLost(() -> isLockLost.set(true));
    }

    /** On a busy machine, the first burst would otherwise pause the holder for longer than a lease allows. These requests stay off the path. */
    private void compileRequestPath() throws InterruptedException {
        final int permits = openRequests.availablePermits();
        while (sent < COMPILING_REQUESTS) {
            ask(nodes.get(1), nodes.get(2));
        }
        openRequests.acquire(permits);
        openRequests.release(permits);
    }

    private void measure() throws InterruptedException {
        run(WARM_UP_SECONDS);
        final long droppedBefore = sum(DROPPED);
        answers.set(0);
        final long beginNs = System.nanoTime();
        run(MEASURED_SECONDS);
        System.out.println("answersPerSecond=" + answers.get() * 1_000_000_000 / (System.nanoTime() - beginNs));
        System.out.println("droppedPackets=" + (sum(DROPPED) - droppedBefore));
        System.out.println("stalls=" + sum("duty cycle stalls"));
        System.out.println("isLockLost=" + isLockLost.get());
        System.out.println("failedMembers=" + failedMembers.get());
        System.out.println("problems=" + problems);
    }

    private long sum(final String counter) {
        return nodes.stream().mapToLong(node -> node.counters().get(counter)).sum();
    }

    private void run(final int seconds) throws InterruptedException {
        for (int second = 0; second < seconds; second++) {
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            while (System.nanoTime() < endNs) {
                step();
            }
            nodes.forEach(node -> node.health().problems().forEach(problem -> problems.add(problem.code())));
        }
    }

    private void step() throws InterruptedException {
        final Gossiper holder = nodes.get(0);
        final Gossiper voter = nodes.get(load == Load.REQUESTS_TO_ONE ? 1 : 1 + sent % 2);
        switch (load) {
            case MESSAGES -> tell(holder, voter);
            case MESSAGES_TO_HOLDER -> tell(voter, holder);
            default -> ask(holder, voter);
        }
    }

    private void tell(final Gossiper from, final Gossiper to) {
        from.messenger().tell(to.nodeId(), SAMPLES, VALUE);
        if (++sent % 4 == 0) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    private void ask(final Gossiper from, final Gossiper to) throws InterruptedException {
        if (openRequests.tryAcquire(10, TimeUnit.MILLISECONDS)) {
            sent++;
            final var _ = from.messenger()
                    .ask(to.nodeId(), ECHO, VALUE, REQUEST_TIMEOUT)
                    .whenComplete((answer, failure) -> {
                        answers.addAndGet(failure == null ? 1 : 0);
                        openRequests.release();
                    });
        }
    }
}
