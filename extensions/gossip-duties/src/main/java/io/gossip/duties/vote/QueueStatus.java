package io.gossip.duties.vote;

import io.gossip.Question;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.PartLines;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A voter's message to a process that waits for locks, sent as a notification or as the reply to a poll. It is a hint and grants nothing. The
 * first line of the text has the count and the token, and further lines name the locks.
 *
 * @param queuedCount the number of queues in which the process waits at this voter; 0 in a notification
 * @param highestToken a request for the available locks needs a token above this one
 * @param available free locks for which the process is first in the queue
 */
public record QueueStatus(int queuedCount, long highestToken, List<DutyPart> available) {
    /** Carries a requester's id, in decimal, to a voter, and the text of its status back. */
    public static final Question<String, String> POLL = Question.utf8("gossip.duty.poll");

    /** Carries the text of a status to a waiting member. The reply is empty. */
    public static final Question<String, String> NOTIFY = Question.utf8("gossip.duty.notify");

    /** Returns the text that is sent. */
    public String toText() {
        final Map<DutyPart, String> labels = new TreeMap<>();
        available.forEach(name -> labels.put(name, "free"));
        return queuedCount + " " + highestToken + '\n' + PartLines.write(labels);
    }

    /** Parses a status, and returns empty if it is malformed. */
    public static Optional<QueueStatus> read(final String text) {
        try {
            final String[] lines = text.split("\n", -1);
            final String[] words = lines[0].split(" ", -1);
            final Map<DutyPart, String> labels = new TreeMap<>();
            for (int i = 1; i < lines.length - 1; i++) {
                PartLines.read(lines[i], labels);
            }
            return Optional.of(new QueueStatus(
                    Integer.parseInt(words[0]), Long.parseLong(words[1]), List.copyOf(labels.keySet())));
        } catch (final RuntimeException e) {
            return Optional.empty();
        }
    }
}
