package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.Codecs;
import io.gossip.memberlist.wire.StreamLimits;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimEnvelope;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.Verdict;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongConsumer;

/** Members on a network in virtual time: the same seed, the same run. */
public final class SwimCluster {
    private static final long DELAY_NS = 1_000_000;
    private static final StreamLimits LIMITS = new StreamLimits(1 << 20, 1_000);

    private record Event(long timeNs, long number, LongConsumer action) {}

    /** Which packets and connections get through. */
    @FunctionalInterface
    public interface Way {
        boolean isOpen(String from, String to, boolean connection);
    }

    /** One member with what it was told, in words. */
    public final class Node implements Network {
        private final SwimEndpoint endpoint;
        private final String name;
        private final SwimNode swim;
        private final List<String> events = new ArrayList<>();
        private final Queue<LongConsumer> waiting = new ArrayDeque<>();
        private boolean standsStill;
        private boolean killed;

        private Node(final String name, final SwimEndpoint endpoint, final SwimKeyRing keys, final Layer layer) {
            this.name = name;
            this.endpoint = endpoint;
            final SwimEnvelope envelope = new SwimEnvelope(Bytes.EMPTY, keys, random);
            swim = new SwimNode(
                    name,
                    SwimSettings.LAN,
                    Codecs.of(envelope, true, LIMITS),
                    this,
                    layer == null ? new Recorder(events) : layer,
                    random);
            swim.start(endpoint, nowNs);
        }

        public SwimNode swim() {
            return swim;
        }

        /** Joins and waits for the answer. */
        public void join(final Node... seeds) {
            for (final Node seed : seeds) {
                swim.join(
                        seed.endpoint,
                        nowNs,
                        answer -> events.add("joined " + answer.isAccepted() + answer.refusal()),
                        () -> events.add("unlisted by " + seed.name));
            }
            runFor(Duration.ofMillis(10));
        }

        public List<String> events() {
            return events;
        }

        public MemberStatus statusOf(final Node other) {
            final SwimMember member = swim.member(other.name);
            return member == null ? null : member.status();
        }

        public void kill() {
            killed = true;
        }

        /** Neither hears nor does anything; what arrives waits, as much as a kernel keeps. */
        public void standStill() {
            standsStill = true;
        }

        public void goOn() {
            standsStill = false;
            while (!waiting.isEmpty()) {
                waiting.poll().accept(nowNs);
            }
        }

        private void deliver(final LongConsumer arrival, final long timeNs) {
            if (standsStill && waiting.size() < 100) {
                waiting.add(arrival);
            } else if (!standsStill && !killed) {
                arrival.accept(timeNs);
            }
        }

        @Override
        public void send(final SwimEndpoint to, final byte[] packet) {
            final Node receiver = byEndpoint.get(to);
            if (receiver != null && way.isOpen(name, receiver.name, false)) {
                at(
                        nowNs + DELAY_NS,
                        timeNs -> receiver.deliver(
                                readNs -> receiver.swim.onPacket(packet, packet.length, endpoint, readNs), timeNs));
            }
        }

        @Override
        public void exchange(
                final SwimEndpoint to, final byte[] request, final long timeoutNs, final AnswerHandler handler) {
            final Node receiver = byEndpoint.get(to);
            final boolean[] ended = {false};
            final AnswerHandler once = (answer, length, timeNs) -> {
                if (!ended[0]) {
                    ended[0] = true;
                    handler.onAnswer(answer, length, timeNs);
                }
            };
            at(nowNs + timeoutNs, timeNs -> deliver(readNs -> once.onAnswer(new byte[0], 0, readNs), timeNs));
            if (receiver != null && way.isOpen(name, receiver.name, true)) {
                at(
                        nowNs + DELAY_NS,
                        timeNs -> receiver.deliver(
                                readNs -> {
                                    final byte[] answer = receiver.swim.onRequest(request, request.length, readNs);
                                    at(
                                            readNs + DELAY_NS,
                                            backNs -> deliver(
                                                    endNs -> once.onAnswer(answer, answer.length, endNs), backNs));
                                },
                                timeNs));
            }
        }
    }

    private record Recorder(List<String> events) implements Layer {
        @Override
        public void onJoin(final SwimMember member) {
            events.add("join " + member.name());
        }

        @Override
        public void onUpdate(final SwimMember member) {
            events.add("update " + member.name());
        }

        @Override
        public void onLeave(final SwimMember member) {
            events.add(member.status() + " " + member.name());
        }

        @Override
        public void onMessage(final Bytes body, final long nowNs) {
            events.add("message " + body);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>(
            (a, b) -> a.timeNs != b.timeNs ? Long.compare(a.timeNs, b.timeNs) : Long.compare(a.number, b.number));
    private final List<Node> nodes = new ArrayList<>();
    private final Map<SwimEndpoint, Node> byEndpoint = new HashMap<>();
    private final Random random;
    private Way way = (from, to, connection) -> true;
    private long nowNs;
    private long count;

    public SwimCluster(final long seed) {
        random = new Random(seed + Long.getLong("io.gossip.internal.seedShift", 0));
    }

    public Node add(final String name) {
        return add(name, SwimKeyRing.NONE, null);
    }

    /** @param layer null for one that writes down what it hears */
    public Node add(final String name, final SwimKeyRing keys, final Layer layer) {
        final SwimEndpoint endpoint =
                new SwimEndpoint(Bytes.of(new byte[] {10, 0, 0, (byte) (nodes.size() + 1)}), 7946);
        final Node node = new Node(name, endpoint, keys, layer);
        nodes.add(node);
        byEndpoint.put(endpoint, node);
        return node;
    }

    /** @return so many members that know each other */
    public List<Node> addJoined(final int count) {
        final List<Node> joined = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final Node node = add("m" + i);
            if (i > 0) {
                node.join(joined.get(0));
            }
            joined.add(node);
        }
        runFor(Duration.ofSeconds(5));
        return joined;
    }

    public void setWay(final Way value) {
        way = value;
    }

    public Random random() {
        return random;
    }

    public long nowNs() {
        return nowNs;
    }

    private void at(final long timeNs, final LongConsumer action) {
        events.add(new Event(timeNs, count++, action));
    }

    public void runFor(final Duration duration) {
        final long endNs = nowNs + duration.toNanos();
        while (true) {
            long nextNs = events.isEmpty() ? Long.MAX_VALUE : events.peek().timeNs;
            for (final Node node : nodes) {
                if (!node.killed && !node.standsStill) {
                    nextNs = Math.min(nextNs, Math.max(nowNs, node.swim.deadlineNs()));
                }
            }
            if (nextNs > endNs) {
                nowNs = endNs;
                return;
            }
            nowNs = nextNs;
            while (!events.isEmpty() && events.peek().timeNs <= nowNs) {
                events.poll().action.accept(nowNs);
            }
            for (final Node node : nodes) {
                if (!node.killed && !node.standsStill && node.swim.deadlineNs() <= nowNs) {
                    node.swim.run(nowNs);
                    node.killed = node.swim.isOver(nowNs);
                }
            }
        }
    }

    /** @return packets and requests of all members that had this end */
    public long received(final Verdict verdict) {
        return nodes.stream().mapToLong(node -> node.swim.received(verdict)).sum();
    }
}
