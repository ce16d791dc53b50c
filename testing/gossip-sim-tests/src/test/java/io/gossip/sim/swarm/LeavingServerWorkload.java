package io.gossip.sim.swarm;

import io.gossip.Asked;
import io.gossip.Question;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Once all members are healthy, one of them answers its open requests and leaves at once, while it loses its first packets to the
 * requester. The answers fit the time of the leave on every link of a run, so all must arrive.
 */
public final class LeavingServerWorkload implements Workload {
    private static final Question<String, String> JOB = Question.utf8("job");

    private final SwarmRun run;

    public LeavingServerWorkload(final SwarmRun run) {
        this.run = run;
    }

    @Override
    public void onEnd() {
        final RandomGenerator random = run.random("leaving server");
        final VirtualCluster cluster = run.cluster();
        final VirtualNode client = run.repaired().get(0);
        final VirtualNode server = run.repaired().get(1);
        final String id = server.id().value();
        final String text = "x".repeat(Draw.oneOf(random, 10, 1_000, 2_000));
        final List<Asked<String, String>> jobs = new ArrayList<>();
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        server.messenger().answer(JOB, jobs::add);
        for (int i = Draw.oneOf(random, 1, 40); i > 0; i--) {
            answers.add(client.messenger().ask(server.id(), JOB, "", Duration.ofMinutes(1)));
        }
        cluster.await("the requests arrive", () -> jobs.size() == answers.size(), Duration.ofSeconds(5));

        run.note(id + " gives " + jobs.size() + " answers of " + text.length() + " bytes, and leaves");
        cluster.cutDatagrams(id, client.id().value());
        jobs.forEach(job -> job.answer(text));
        cluster.run(Duration.ofNanos(1_000));
        cluster.mendDatagrams(id, client.id().value());
        cluster.leave(id);
        cluster.await("the leave", () -> !server.isRunning(), Duration.ofMinutes(1));
        if (!answers.stream().allMatch(answer -> answer.isDone() && !answer.isCompletedExceptionally())) {
            run.fail("the leave of " + id + " has overtaken an answer");
        }
        cluster.restart(id);
        run.onNodeStarted.accept(server);
    }
}
