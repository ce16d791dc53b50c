package io.gossip.core.messenger.unicast.channel;

import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks the letters that a {@link Channel} has passed to the reliable lane, and decides whether the lane takes another. The transport's
 * queue is first in, first out, and knows no deadlines, so under an overload every letter in it would arrive too late. The excess must
 * wait in the {@link SendQueue} instead. Protocol thread only.
 *
 * <ol>
 *   <li>A letter counts until it or a later one has arrived, because the transport also sends those that have expired or been cancelled.
 *   <li>There is no limit until a receipt is late, so a burst leaves at once.
 *   <li>Each receipt then limits the backlog to what the lane delivers in the round trip of a single letter, plus a slack.
 *   <li>The limit ends when a receipt is on time and no letter waits. It also ends when even a single letter takes longer, because the
 *       delay is then that of a longer path or of other senders.
 *   <li>The receipt of a copy is ambiguous, so it removes only that copy and leaves the limit unchanged.
 * </ol>
 */
final class StreamBacklog {
    private static final long UNLIMITED = Long.MAX_VALUE;

    /** A letter may wait in the transport for its timeout divided by this number. It is late after twice that. */
    private static final int TIMEOUT_DIVISOR = 8;

    /** A backlog of this duration keeps a connection busy across a retransmission timeout. More would only delay other letters. */
    private static final long MAX_QUEUE_NS = 1_000_000_000;

    /** More letters than a transport queues. This bounds the memory for a peer that does not reply. */
    private static final int MAX_LETTERS = 4_096;

    /** A letter in the lane. Its {@code backlogLength} includes itself and the letters ahead of it. */
    private record Transmission(int length, long backlogLength, long sentNs, long timeoutNs, boolean isCopy) {}

    /** Oldest first. Queries and responses have separate numbers, so the key of a response is the complement of its number. */
    private final Map<Long, Transmission> letters = new LinkedHashMap<>();

    private long length;
    private long maxLength = UNLIMITED;
    private long targetNs;

    /** The round trip of the last letter that had none ahead of it, or a shorter one since. Holding letters back cannot reduce it. */
    private long aloneNs = Long.MAX_VALUE;

    /** Returns whether the lane takes another letter, which may overdraw the limit. */
    boolean hasRoom() {
        return letters.isEmpty() || length < maxLength;
    }

    /** Returns the round trip that the limit aims at, or 0 if there is none. */
    long targetNs() {
        return targetNs;
    }

    boolean isEmpty() {
        return letters.isEmpty();
    }

    /** Adds a query or response, unless an earlier copy still counts. Each call must give a later time. */
    void onSent(final Letter letter, final boolean isCopy, final long timeoutNs, final long sentNs) {
        final long number = letter.way().number();
        final int added = letter.encodedLength();
        final Transmission transmission = new Transmission(added, length + added, sentNs, timeoutNs, isCopy);
        if (letters.putIfAbsent(letter.kind() == LetterKind.ASKED ? number : ~number, transmission) == null) {
            length += added;
        }
        if (letters.size() > MAX_LETTERS) {
            removeUpTo(letters.values().iterator().next().sentNs());
        }
    }

    /** Handles a receipt, and returns whether its letter has counted. The base is the round trip of the empty path, or 0 if that is local. */
    boolean onReceipt(final Letter receipt, final long baseNs, final boolean areLettersWaiting, final long nowNs) {
        final long number = receipt.way().number();
        final long key = receipt.kind() == LetterKind.CANCELLED ? ~number : number;
        final Transmission arrived = letters.get(key);
        if (arrived == null) {
            return false;
        }
        if (arrived.isCopy()) {
            // Karn's rule: the receipt may be that of the original, so it shows nothing about other letters.
            letters.remove(key);
            length -= arrived.length();
            return true;
        }
        removeUpTo(arrived.sentNs());
        adjustLimit(arrived, Math.max(1, nowNs - arrived.sentNs()), baseNs, areLettersWaiting);
        return true;
    }

    private void adjustLimit(
            final Transmission arrived, final long roundTripNs, final long baseNs, final boolean areLettersWaiting) {
        final long timeoutNs = arrived.timeoutNs();
        final boolean wasAlone = arrived.backlogLength() == arrived.length();
        final boolean isStillNeeded = targetNs != 0 && areLettersWaiting && !(wasAlone && roundTripNs > targetNs);
        aloneNs = wasAlone ? roundTripNs : Math.min(aloneNs, roundTripNs);
        // A pause of either node inflates that measurement, which must not allow a backlog as long as the timeout.
        final long pathNs = Math.min(aloneNs, Math.max(timeoutNs / 2, 2 * baseNs));
        final long slackNs = slackNs(pathNs, timeoutNs);
        final boolean isLate = roundTripNs > pathNs + 2 * slackNs && !letters.isEmpty();
        final boolean needsLimit = slackNs > 0 && (isLate || isStillNeeded);
        final double factor = (double) (pathNs + slackNs) / roundTripNs;
        // Rounding towards the change lets the backlog shrink to a single letter, which measures the path again.
        final long roundedLength = (long) (factor * arrived.backlogLength()) - (factor < 1 ? arrived.length() : 0);
        maxLength = needsLimit ? roundedLength : UNLIMITED;
        targetNs = needsLimit ? pathNs + slackNs : 0;
    }

    /** Returns how long a letter may wait in the transport. If the timeout allows, the backlog can double in a round trip, as in slow start. */
    private static long slackNs(final long pathNs, final long timeoutNs) {
        final long queueNs = Math.min(MAX_QUEUE_NS, timeoutNs / TIMEOUT_DIVISOR);
        return Math.min(pathNs + queueNs, (timeoutNs - pathNs) / 3);
    }

    /** Removes the letters that were sent up to this time, because they have arrived or are lost. */
    void removeUpTo(final long sentNs) {
        for (final Iterator<Transmission> oldest = letters.values().iterator(); oldest.hasNext(); ) {
            final Transmission transmission = oldest.next();
            if (transmission.sentNs() > sentNs) {
                return;
            }
            oldest.remove();
            length -= transmission.length();
        }
    }
}
