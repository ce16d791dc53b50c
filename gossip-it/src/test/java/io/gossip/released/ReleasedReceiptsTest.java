package io.gossip.released;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Receipts wait longer on a long path, which must not make the requesters of earlier releases repeat their requests. */
@Tag("long")
class ReleasedReceiptsTest {
    private static final Question<String, String> WORK = Question.utf8("work");

    /** Only a request has room for this padding. */
    private static final int PADDING = 1_000;

    private static final int REQUESTS = 600;

    @ParameterizedTest
    @EnumSource(names = {"EIGHTH", "NINTH"})
    void shouldCauseNoMoreRepetitionsThanRelease9(final Release release) throws IOException {
        try (ReleasedCore callers = ReleasedCore.of(ReleasedBuild.findOrSkip(release));
                ReleasedCore ninth = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.NINTH))) {
            final int before = countCopies(callers, cluster -> join(ninth, cluster, "server", "10.9.9.2"));
            final int now =
                    countCopies(callers, cluster -> cluster.add("server").messenger());

            assertTrue(now >= REQUESTS && now <= before, "now=" + now + " before=" + before);
        }
    }

    private static Messenger join(
            final ReleasedCore core, final VirtualCluster cluster, final String id, final String host) {
        final VirtualMember member = core.newMember();
        member.join(cluster, id, host + ":" + VirtualCluster.PORT);
        return member.messenger();
    }

    /** Each time of the handler is used for a while, and then all are used at random. */
    private static int countCopies(final ReleasedCore callers, final Function<VirtualCluster, Messenger> server) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(1)
                .link(LinkModel.fixed(ofMillis(50)))
                .start();
        server.apply(cluster)
                .answer(
                        WORK,
                        asked -> cluster.network()
                                .time()
                                .scheduleAfter(
                                        ofMillis(Long.parseLong(asked.value().strip())), () -> asked.answer("")));
        final Messenger caller = join(callers, cluster, "caller", "10.9.9.1");
        cluster.run(ofSeconds(12));
        final AtomicInteger copies = new AtomicInteger();
        cluster.network().tap((lane, source, buffer, offset, length) -> copies.addAndGet(length > PADDING ? 1 : 0));
        final RandomGenerator random = new SplittableRandom(1);
        final int[] millis = {0, 12, 200, 4, 15, 0, 30};
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int i = 0; i < REQUESTS; i++) {
            final int handlerMillis = millis[i / 50 < millis.length ? i / 50 : random.nextInt(millis.length)];
            answers.add(caller.ask(NodeId.of("server"), WORK, handlerMillis + " ".repeat(PADDING), ofSeconds(5)));
            cluster.run(ofMillis(random.nextInt(1, 40)));
        }
        cluster.run(ofSeconds(1));
        answers.forEach(answer -> assertEquals("", answer.getNow("no answer")));
        return copies.get();
    }
}
