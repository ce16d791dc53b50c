package io.gossip.released;

import io.gossip.Gossiper;
import io.gossip.Message;
import io.gossip.MessageLimits;
import io.gossip.MessageListener;
import io.gossip.NoAnswer;
import io.gossip.NoAnswerException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.Duties;
import io.gossip.duties.Term;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A durable member of three that writes, publishes, sends requests, takes a lock and runs a {@link ShardedService} until its input ends.
 * It uses only the API of release 7, and reports by lines that begin with the constants of this class.
 */
public final class LoadProgram {
    static final List<String> IDS = List.of("a", "b", "c");

    /** The system property that raises {@code bytesPerSecond} above its default. */
    static final String RAISES_RATE = "raisesRate";

    /** Precedes the node's address. */
    static final String STARTED = "STARTED ";

    /**
     * The node is ready, and its shards and services have settled. Since the last such line it has held the lock, and has received many
     * events and answers from each peer.
     */
    static final String PROGRESS = "PROGRESS ";

    /** A request has failed, although its recipient has not left. */
    static final String UNANSWERED = "UNANSWERED ";

    /** A guarantee is violated that holds even during a restart. */
    static final String VIOLATION = "VIOLATION ";

    /** The load has ended, and the node has the last values of all members. */
    static final String CONVERGED = "CONVERGED";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int QUOTA = 1_000;
    private static final int IN_FLIGHT = 64;
    private static final Topic<Long> WRITTEN = Topic.int64("written");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final StoreKey<Long> LAST = StoreKey.int64("last");
    private static final List<StoreKey<Long>> KEYS =
            IntStream.range(0, 5).mapToObj(i -> StoreKey.int64("key-" + i)).toList();

    private final Gossiper node;
    private final DistributedLock lock;
    private final RandomAccessFile lastToken;
    private final ShardedService service;
    private final List<NodeId> peers;
    private final long process = ProcessHandle.current().pid();
    private final Semaphore permits = new Semaphore(IN_FLIGHT);
    private final Map<String, BitSet> handled = new HashMap<>();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private volatile boolean isLoading = true;
    private long written;
    private int asked;

    private LoadProgram(final Gossiper node, final Duties duties, final RandomAccessFile lastToken, final Path folder) {
        this.node = node;
        service = new ShardedService(node, duties, folder);
        this.lastToken = lastToken;
        lock = duties.lock("job", TIMEOUT);
        peers = IDS.stream()
                .map(NodeId::of)
                .filter(id -> !id.equals(node.nodeId()))
                .toList();
        written = node.value(node.nodeId(), KEYS.get(0)).orElse(0L);
    }

    /** The arguments are the id, the transport, the cluster's folder and an optional seed. A byte of input ends only the load. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> System.out.println(VIOLATION + failure));
        final Path folder = Path.of(arguments[2]);
        final MessageLimits limits = Boolean.getBoolean(RAISES_RATE)
                ? MessageLimits.defaults().withBytesPerSecond(8_000_000)
                : MessageLimits.defaults();
        try (RandomAccessFile lastToken =
                        new RandomAccessFile(folder.resolve("token").toFile(), "rw");
                Gossiper node = Gossiper.node(arguments[0])
                        .transport(arguments[1])
                        .durableDirectory(folder.resolve(arguments[0]))
                        .dutyTime(Duration.ofSeconds(2))
                        .toleratedPause(TIMEOUT)
                        .messageLimits(limits)
                        .build();
                Duties duties = Duties.of(node, IDS.toArray(String[]::new))) {
            final LoadProgram program = new LoadProgram(node, duties, lastToken, folder);
            program.listen();
            if (arguments.length > 3) {
                node.start(NodeAddress.parse(arguments[3]));
            } else {
                node.start();
            }
            System.out.println(STARTED + node.address());
            program.service.offer();
            program.run();
            node.stop(TIMEOUT);
        }
    }

    private void run() throws IOException, InterruptedException {
        final List<Thread> threads = List.of(
                repeat(this::writeAndPublish, 2_000),
                repeat(this::ask, 2_000),
                repeat(this::takeLock, 100),
                repeat(this::reportProgress, 10));
        final boolean shouldConverge = System.in.read() >= 0;
        isLoading = false;
        for (final Thread thread : threads) {
            thread.join();
        }
        permits.acquire(IN_FLIGHT);
        if (shouldConverge) {
            node.updateSelf(LAST, written);
            check(node.await(store -> store.values(LAST).size() == IDS.size(), TIMEOUT), "a last value is missing");
            KEYS.forEach(key -> check(node.values(key).equals(node.values(LAST)), "stale values of " + key));
            System.out.println(CONVERGED);
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private Thread repeat(final Runnable step, final int perSecond) {
        final Thread thread = new Thread(() -> {
            for (long dueNs = System.nanoTime(); isLoading; dueNs += TimeUnit.SECONDS.toNanos(1) / perSecond) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
                step.run();
            }
        });
        thread.start();
        return thread;
    }

    private void listen() {
        node.messenger().subscribe(WRITTEN, new SequenceListener());
        node.messenger().answer(ECHO, request -> {
            final String[] fields = request.value().split(" ", 3);
            final int number = Integer.parseInt(fields[1]);
            synchronized (handled) {
                final BitSet numbers = handled.computeIfAbsent(fields[0], sender -> new BitSet());
                check(!numbers.get(number), "a request ran twice");
                numbers.set(number);
            }
            request.answer(request.value());
        });
    }

    private void writeAndPublish() {
        written++;
        KEYS.forEach(key -> node.updateSelf(key, written));
        node.publishBlocking(WRITTEN, written, TIMEOUT);
    }

    private void ask() {
        final NodeId peer = peers.get(++asked % peers.size());
        if (!node.values(KEYS.get(0)).containsKey(peer)) {
            return;
        }
        final String text = process + " " + asked + " " + "x".repeat(asked % 199 == 0 ? 20_000 : 50);
        permits.acquireUninterruptibly();
        final var _ = node.messenger().ask(peer, ECHO, text, TIMEOUT).whenComplete((answer, failure) -> {
            if (failure == null) {
                check(answer.equals(text), "a request got the answer to another");
                counts.merge("answers of " + peer, 1, Integer::sum);
            } else if (!(failure instanceof NoAnswerException e && e.reason() == NoAnswer.LEFT)) {
                System.out.println(UNANSWERED + failure);
            }
            permits.release();
        });
    }

    private void takeLock() {
        lock.acquireAsync(Duration.ofSeconds(1)).join().lock().ifPresent(held -> {
            try (held) {
                if (storeToken(held, lastToken)) {
                    counts.merge("locks", 1, Integer::sum);
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Checks that the term's token exceeds the one in the file, and stores it. Returns false if the lease has expired. */
    static boolean storeToken(final Term term, final RandomAccessFile lastToken) throws IOException {
        lastToken.seek(0);
        final long previous = lastToken.length() == 0 ? 0 : lastToken.readLong();
        // A holder whose lease has expired during a pause may find the token of its successor.
        if (!term.holds()) {
            return false;
        }
        check(term.number() > previous, "the fencing token did not rise");
        lastToken.seek(0);
        lastToken.writeLong(term.number());
        return true;
    }

    private void reportProgress() {
        final boolean hasQuota = peers.stream()
                .flatMap(peer -> Stream.of("events of " + peer, "answers of " + peer))
                .allMatch(name -> counts.getOrDefault(name, 0) >= QUOTA);
        if (hasQuota
                && counts.containsKey("locks")
                && service.isSettled()
                && node.health().ready()) {
            System.out.println(PROGRESS + counts);
            counts.clear();
        }
    }

    static void check(final boolean condition, final String violation) {
        if (!condition) {
            System.out.println(VIOLATION + violation);
        }
    }

    /** Checks that the events of each member have no unreported gap, also across its restarts, and follow its earlier writes. */
    private final class SequenceListener implements MessageListener<Long> {
        private final Map<NodeId, Long> last = new HashMap<>();
        private final Set<NodeId> gaps = new HashSet<>();

        @Override
        public void onMessage(final Message<Long> event) {
            final long value = event.value();
            final long previous = last.getOrDefault(event.from(), value - 1);
            last.put(event.from(), value);
            check(
                    gaps.remove(event.from()) ? value > previous : value == previous + 1,
                    "event " + value + " of " + event.from() + " followed " + previous);
            check(node.value(event.from(), KEYS.get(0)).orElse(value) >= value, "an event overtook a write");
            counts.merge("events of " + event.from(), 1, Integer::sum);
        }

        @Override
        public void onMissed(final NodeId from, final long atMost) {
            gaps.add(from);
            System.out.println("missed events, from=" + from + " atMost=" + atMost);
        }
    }
}
