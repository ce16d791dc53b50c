package io.gossip;

import io.gossip.spi.Arguments;
import java.util.List;

/**
 * A snapshot of a node's health, for operators and for liveness and readiness probes. Immutable.
 *
 * @param live whether the protocol thread has run within the last 5 s or, in invoker mode, {@link Gossiper#doWork} is at most 5 s overdue.
 *     If not, restart the process. Also true before the start and after a stop
 * @param ready whether the node is running, live and in quorum, and no module delays its readiness
 * @param summary one sentence with the state and the remedy; never empty
 * @param problems the most severe first, and causes before their effects; copied
 */
public record NodeHealth(boolean live, boolean ready, String summary, List<Problem> problems) implements PlainData {
    /** @throws InvalidValueException if a component or a problem is null, or the summary is empty */
    public NodeHealth {
        if (Arguments.notNull(summary, "summary").isBlank()) {
            throw new InvalidValueException("must not be empty, summary='" + summary + "'");
        }
        problems = Arguments.copyOf(problems, "problems");
    }

    /**
     * A fault or an unexpected condition.
     *
     * @param code identifies the kind of problem in all versions, for example {@code seeds-not-found}
     * @param fact what was observed
     * @param remedy what to do about it
     */
    public record Problem(String code, String fact, String remedy) implements PlainData {
        /** @throws InvalidValueException if a component is null */
        public Problem {
            Arguments.notNull(code, "code");
            Arguments.notNull(fact, "fact");
            Arguments.notNull(remedy, "remedy");
        }
    }
}
