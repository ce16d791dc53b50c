package io.gossip.it;

import io.gossip.AgentMode;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.Question;
import io.gossip.QuorumProvider;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * All code of an application that protocol threads run, each kind of it at a node of its own. As soon as it holds each of these threads the JVM
 * ends: by {@code System.exit} in all such code, or in the main thread while none of it returns.
 */
final class HeldThreadProcess implements Runnable {
    /** Printed then. */
    static final String HELD = "all are held";

    static final Duration LEAVE = Duration.ofSeconds(2);

    private static final Topic<String> TOPIC = Topic.utf8("news");
    private static final Question<String, String> QUESTION = Question.utf8("is all well");
    /** More than there are threads of a node that wait for something to do. */
    private static final int MANY = 8;

    /** Kept here: the JDK forgets a logger that nobody holds, and its handlers with it. */
    private static final Logger LOG = Logger.getLogger("io.gossip");

    private static final CountDownLatch STARTED = new CountDownLatch(Code.values().length - 1);
    private static final CountDownLatch HELD_COUNT = new CountDownLatch(Code.values().length);
    private static final CountDownLatch END = new CountDownLatch(1);

    private final Code code;
    private final boolean exits;
    private volatile boolean isArmed;

    /** Each is called by protocol threads, some by others, too. */
    enum Code {
        LISTENER,
        LISTENER_EXECUTOR,
        MESSAGE_LISTENER,
        CODEC,
        ANSWERER,
        QUORUM_PROVIDER,
        JOINER_CHECK,
        THREAD_FACTORY,
        LOG_HANDLER,
        /** Of a node that the application closes by a hook of its own. */
        CLOSED_LISTENER,
        /** The same with {@code leaveAtShutdown}, so that the close waits for a leave that cannot finish. */
        CLOSED_LEAVING_LISTENER,
        /** Of a node without a thread of its own, which the end of the JVM drives then. */
        INVOKED_LISTENER
    }

    private HeldThreadProcess(final Code code, final boolean exits) {
        this.code = code;
        this.exits = exits;
    }

    /** @param arguments whether the code ends the JVM, {@code true} or {@code false} */
    @SuppressWarnings("resource") // Ends with its JVM.
    public static void main(final String... arguments) throws InterruptedException {
        LOG.addHandler(new StartCount());
        final List<NodeAddress> addresses = new ArrayList<>();
        final Map<HeldThreadProcess, Gossiper> nodes = new LinkedHashMap<>();
        for (final Code code : Code.values()) {
            final HeldThreadProcess hold = new HeldThreadProcess(code, Boolean.parseBoolean(arguments[0]));
            final GossiperBuilder builder = builder(code.toString());
            hold.prepare(builder);
            final Gossiper node = (code == Code.CLOSED_LISTENER
                            ? builder.leaveAtClose(LEAVE)
                            : builder.leaveAtShutdown(LEAVE))
                    .build();
            if (code == Code.CLOSED_LISTENER || code == Code.CLOSED_LEAVING_LISTENER) {
                Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            }
            node.start(GossipStartConfiguration.alone());
            addresses.add(node.address());
            nodes.put(hold, node);
        }
        // From then on their logs ask for health, and for the quorum.
        STARTED.await();
        nodes.forEach((hold, node) -> {
            hold.isArmed = true;
            hold.use(node);
        });
        // The rest is called for a new member.
        final Gossiper visitor = builder("visitor").build();
        visitor.start(GossipStartConfiguration.alone());
        final Object _ = visitor.joinAsync(addresses);
        HELD_COUNT.await();
        System.out.println(HELD);
        END.countDown();
        if (!Boolean.parseBoolean(arguments[0])) {
            System.exit(0);
        }
    }

    private static GossiperBuilder builder(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .transport("udp")
                .bind("127.0.0.1:0")
                .membershipMode(MembershipMode.OPEN);
    }

    private void prepare(final GossiperBuilder builder) {
        switch (code) {
            case INVOKED_LISTENER ->
                builder.agentMode(AgentMode.INVOKER)
                        .listenerExecutor(Runnable::run)
                        .listener(event -> run());
            case LISTENER, CLOSED_LISTENER, CLOSED_LEAVING_LISTENER ->
                builder.listenerExecutor(Runnable::run).listener(event -> run());
            case LISTENER_EXECUTOR ->
                builder.listener(event -> {}).listenerExecutor(task -> {
                    run();
                    task.run();
                });
            case MESSAGE_LISTENER, CODEC, ANSWERER -> builder.listenerExecutor(Runnable::run);
            case QUORUM_PROVIDER ->
                builder.quorumProvider(membership -> {
                    run();
                    return QuorumProvider.majority().evaluate(membership);
                });
            case JOINER_CHECK ->
                builder.joinerCheck((node, address) -> {
                    run();
                    return true;
                });
            case THREAD_FACTORY -> builder.listener(event -> {}).threadFactory(this::newThread);
            case LOG_HANDLER -> {
                LOG.addHandler(new HoldingHandler());
                // The protocol thread itself writes a line of the first thing that is thrown there.
                builder.quorumProvider(membership -> {
                    if (isDue()) {
                        throw new IllegalStateException("for the log");
                    }
                    return QuorumProvider.majority().evaluate(membership);
                });
            }
        }
    }

    private Thread newThread(final Runnable task) {
        run();
        final Thread thread = new Thread(task, "gossip-" + code);
        thread.setDaemon(true);
        return thread;
    }

    private void use(final Gossiper node) {
        switch (code) {
            case MESSAGE_LISTENER -> {
                node.messenger().subscribe(TOPIC, message -> run());
                node.messenger().tell(node.nodeId(), TOPIC, "");
            }
            case CODEC -> {
                final ValueCodec<String> codec = ValueCodec.text(text -> text, text -> {
                    run();
                    return text;
                });
                node.messenger().subscribe(Topic.of(TOPIC.name(), codec), message -> {});
                node.messenger().tell(node.nodeId(), TOPIC, "");
            }
            case ANSWERER -> {
                node.messenger().answer(QUESTION, asked -> run());
                final Object _ = node.messenger().ask(node.nodeId(), QUESTION, "", LEAVE);
            }
            case THREAD_FACTORY -> {
                // None is left for the next event.
                for (int i = 0; i < MANY; i++) {
                    node.subscribe(event -> sleep());
                }
            }
            case INVOKED_LISTENER -> HELD_COUNT.countDown();
            default -> {}
        }
    }

    /** The code that holds protocol threads, and once it has them all, any other thread as well. */
    @Override
    public void run() {
        if (!isDue()) {
            return;
        }
        HELD_COUNT.countDown();
        if (exits) {
            awaitQuietly(END);
            System.exit(0);
        }
        sleep();
    }

    private boolean isDue() {
        return HELD_COUNT.getCount() == 0
                || (isArmed && Thread.currentThread().getName().equals("gossip-" + code));
    }

    private static void sleep() {
        awaitQuietly(new CountDownLatch(1));
    }

    private static void awaitQuietly(final CountDownLatch latch) {
        try {
            latch.await();
        } catch (final InterruptedException e) {
            // Whatever wants to end this, it goes on.
            awaitQuietly(latch);
        }
    }

    private static class StartCount extends Handler {
        @Override
        public void publish(final LogRecord line) {
            if (line.getMessage().startsWith("started, node=")) {
                STARTED.countDown();
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    /** Writes to something that takes nothing more. */
    private final class HoldingHandler extends StartCount {
        @Override
        public void publish(final LogRecord line) {
            HeldThreadProcess.this.run();
        }
    }
}
