package io.gossip.it.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.BackPressureException;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NoAnswerException;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.UnknownNodeException;
import io.gossip.it.namespace.FirewalledNetwork;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A member that keeps writing, publishing and asking, and checks what it receives. Everything carries a stamp from the monotonic clock,
 * which the processes of a Linux machine share. Each line of input is a query, see {@link #reply}.
 */
public final class SoakProcess {
    static final int MEMBERS = 5;
    static final String VIOLATION = "VIOLATION ";

    private static final StoreKey<Long> BATCH_STAMP = StoreKey.int64("batch-stamp");
    private static final StoreKey<Long> STAMP = StoreKey.int64("stamp");
    private static final List<StoreKey<String>> BATCH = List.of(StoreKey.utf8("first"), StoreKey.utf8("second"));
    private static final Topic<String> EVENTS = Topic.utf8("events");
    private static final Question<String, String> ECHO = Question.utf8("echo");

    // A batch and a request are both long enough to need the reliable lane.
    private static final String VALUE_PADDING = "x".repeat(40_000);
    private static final String REQUEST_PADDING = "x".repeat(3_000);

    private static final long STEP_MS = 250;
    private static final int STEPS_PER_BATCH = 8;

    private record Event(long startNs, long number, long stamp) {}

    private final Gossiper node;
    private final List<NodeId> peers;
    private final long startNs = System.nanoTime();
    private final Map<NodeId, Long> stamps = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> batchStamps = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> answerStamps = new ConcurrentHashMap<>();
    private final Map<NodeId, Event> lastEvents = new ConcurrentHashMap<>();
    private final Set<NodeId> reportedGaps = ConcurrentHashMap.newKeySet();
    private final Set<String> handledRequests = ConcurrentHashMap.newKeySet();
    private int steps;
    private long published;

    private SoakProcess(final Gossiper node, final List<NodeId> peers) {
        this.node = node;
        this.peers = peers;
    }

    /** The arguments are the member's number, the transport and a directory for Aeron. */
    public static void main(final String[] arguments) throws IOException {
        final int self = Integer.parseInt(arguments[0]);
        final GossiperBuilder builder = Gossiper.builder()
                .nodeId(id(self))
                .clusterId("soak")
                .transport(arguments[1])
                .bind(address(self))
                .members(IntStream.range(0, MEMBERS).mapToObj(SoakProcess::id).toArray(String[]::new))
                .seeds(address(0), address(1));
        if (arguments[1].equals("aeron")) {
            builder.transportOption("embeddedDirectory", arguments[2]);
        }
        final List<NodeId> peers = IntStream.range(0, MEMBERS)
                .filter(i -> i != self)
                .mapToObj(i -> NodeId.of(id(i)))
                .toList();
        new SoakProcess(builder.build(), peers).run();
        System.exit(0);
    }

    static String id(final int member) {
        return "n" + member;
    }

    private static String address(final int member) {
        return FirewalledNetwork.address(member) + ":7946";
    }

    private void run() throws IOException {
        node.messenger().subscribe(EVENTS, new EventCheck());
        node.messenger().answer(ECHO, request -> {
            final String stamp = request.value().substring(REQUEST_PADDING.length());
            check(handledRequests.add(request.from() + " " + stamp), "a request was handled twice", request.from());
            request.answer(request.value());
        });
        node.start();
        final var _ = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(this::step, 0, STEP_MS, TimeUnit.MILLISECONDS);
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String query = input.readLine(); query != null; query = input.readLine()) {
            System.out.println(reply(query));
        }
    }

    /** Answers "up" with the peers that are UP, "quorum" with a boolean, and a stamp with all that has not arrived since then. */
    private String reply(final String query) {
        return switch (query) {
            case "up" ->
                peers.stream().filter(node.view().up()::contains).toList().toString();
            case "quorum" -> Boolean.toString(node.selfStatus() == NodeStatus.UP);
            default -> missingSince(Long.parseLong(query)).toString();
        };
    }

    private List<String> missingSince(final long stamp) {
        final List<String> missing = new ArrayList<>();
        for (final NodeId peer : peers) {
            if (batchStamps.getOrDefault(peer, Long.MIN_VALUE) < stamp) {
                missing.add("a batch of " + peer);
            }
            if (!lastEvents.containsKey(peer) || lastEvents.get(peer).stamp() < stamp) {
                missing.add("an event of " + peer);
            }
            if (answerStamps.getOrDefault(peer, Long.MIN_VALUE) < stamp) {
                missing.add("an answer of " + peer);
            }
        }
        return missing;
    }

    private void step() {
        final long stamp = System.nanoTime();
        final NodeId peer = peers.get(steps % peers.size());
        try {
            if (steps++ % STEPS_PER_BATCH == 0) {
                node.updateSelf(batch -> {
                    BATCH.forEach(key -> batch.put(key, VALUE_PADDING + stamp));
                    batch.put(BATCH_STAMP, stamp);
                });
            }
            node.updateSelf(STAMP, stamp);
            node.messenger().publish(EVENTS, startNs + " " + (published + 1) + " " + stamp);
            published++;
            read(peer);
            ask(peer, stamp);
        } catch (final BackPressureException | UnknownNodeException e) {
            // Both are expected during a fault. The test notices if they persist.
        } catch (final RuntimeException e) {
            check(false, e.toString(), peer);
        }
    }

    private void read(final NodeId owner) {
        final NodeInfo record = node.localNodeInfo(owner);
        record.value(STAMP).ifPresent(stamp -> {
            final Long previous = stamps.put(owner, stamp);
            check(previous == null || previous <= stamp, "a read went back", owner);
        });
        record.value(BATCH_STAMP).ifPresent(stamp -> {
            BATCH.forEach(
                    key -> check(record.value(key).orElse("").equals(VALUE_PADDING + stamp), "a batch is torn", owner));
            batchStamps.put(owner, stamp);
        });
    }

    private void ask(final NodeId peer, final long stamp) {
        final String request = REQUEST_PADDING + stamp;
        final var _ = node.messenger()
                .ask(peer, ECHO, request, Duration.ofSeconds(5))
                .whenComplete((answer, error) -> {
                    if (error == null) {
                        check(answer.equals(request), "an answer is wrong", peer);
                        answerStamps.merge(peer, stamp, Math::max);
                    } else {
                        check(error instanceof NoAnswerException, error.toString(), peer);
                    }
                });
    }

    private static void check(final boolean holds, final String violation, final NodeId peer) {
        if (!holds) {
            System.err.println(VIOLATION + violation + ", peer=" + peer);
        }
    }

    private final class EventCheck implements MessageListener<String> {
        @Override
        public void onMissed(final NodeId from, final long atMost) {
            reportedGaps.add(from);
        }

        @Override
        public void onMessage(final Message<String> message) {
            final NodeId from = message.from();
            final String[] words = message.value().split(" ", -1);
            final Event event = new Event(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
            final Event previous = lastEvents.put(from, event);
            final boolean isGapReported = reportedGaps.remove(from);
            if (previous != null) {
                check(previous.stamp() < event.stamp(), "an event came twice or out of order", from);
                check(
                        isGapReported
                                || previous.startNs() != event.startNs()
                                || event.number() == previous.number() + 1,
                        "events were missed without a report",
                        from);
            }
            check(node.value(from, STAMP).orElse(Long.MAX_VALUE) >= event.stamp(), "an event overtook a write", from);
        }
    }
}
