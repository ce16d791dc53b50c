package io.gossip.core.monitoring.export;

import io.gossip.ClusterView;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import io.gossip.spi.ModuleSupport;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The answer of a member that is asked how it sees the others. Text: a line with the address of its page, then one for each member,
 * {@code down shop-1}. Where it knows the same members as the one that asks, {@code same} stands for all that are up. Readers pass over lines
 * that they do not know.
 */
public final class PeerViewReport {
    /** Name of the question, which the page of another member asks. */
    public static final String QUESTION = "gossip.view";

    /** How a member is seen that can be reached. */
    public static final String UP = "up";
    /** How one is seen that may have failed. */
    public static final String SUSPECTED = "suspected";
    /** How one is seen that has left or failed, or was never heard of. */
    public static final String DOWN = "down";

    private static final Set<String> WORDS = Set.of(UP, SUSPECTED, DOWN);
    private static final String SAME = "same";
    private static final String TOO_MANY = "too many";

    private PeerViewReport() {}

    /** @return how each member is seen, in the order of ids */
    public static Map<NodeId, String> of(final ClusterView view) {
        final Map<NodeId, String> seen = new TreeMap<>();
        Arguments.notNull(view, "view")
                .members()
                .forEach((id, member) -> seen.put(
                        id, member.suspected() ? SUSPECTED : member.status().countsAsUp() ? UP : DOWN));
        return Collections.unmodifiableMap(seen);
    }

    /**
     * @param view of a node
     * @param node says whether that only looks on
     * @param id of somebody in its view
     * @return whether others list that one, too: a node shows itself even if it only looks on
     */
    public static boolean isMember(final ClusterView view, final ModuleSupport node, final NodeId id) {
        final boolean isSelf = Arguments.notNull(view, "view").self().equals(Arguments.notNull(id, "id"));
        return !Arguments.notNull(node, "node").isOnlooker() || !isSelf;
    }

    /**
     * @param known members, in the order of ids
     * @return what to ask with: how many they are, and a hash
     */
    public static String question(final Set<NodeId> known) {
        long hash = 0;
        for (final NodeId id : Arguments.notNull(known, "known")) {
            hash = 31 * hash + id.hashCode();
        }
        return known.size() + " " + Long.toHexString(hash);
    }

    /**
     * @param page where the page of this member listens, if it has one
     * @param seen how this member sees all, in the order of ids
     * @param question what it was asked with
     * @param maxLength bytes that an answer may have
     * @return what it answers
     */
    public static String answer(
            final Optional<NodeAddress> page,
            final Map<NodeId, String> seen,
            final String question,
            final int maxLength) {
        final String first =
                Arguments.notNull(page, "page").map(NodeAddress::toString).orElse("") + '\n';
        final boolean isSame =
                question(Arguments.notNull(seen, "seen").keySet()).equals(Arguments.notNull(question, "question"));
        final StringBuilder whole = new StringBuilder(first).append(isSame ? SAME + '\n' : "");
        seen.forEach((id, how) -> {
            if (!isSame || !how.equals(UP)) {
                whole.append(how).append(' ').append(id).append('\n');
            }
        });
        final String answer = whole.toString();
        return answer.getBytes(StandardCharsets.UTF_8).length <= maxLength ? answer : first + TOO_MANY;
    }

    /**
     * @param answer of a member
     * @return where its page listens, if it has one
     * @throws io.gossip.InvalidValueException when it is no such answer
     */
    public static Optional<NodeAddress> page(final String answer) {
        final String address =
                Arguments.notNull(answer, "answer").lines().findFirst().orElse("");
        return address.isEmpty() ? Optional.empty() : Optional.of(NodeAddress.parse(address));
    }

    /**
     * @param answer of a member
     * @param asked the members that were known where it was asked
     * @return how that member sees those it knows, in no order; empty when they are too many for an answer
     * @throws io.gossip.InvalidValueException when it is no such answer
     */
    public static Optional<Map<NodeId, String>> members(final String answer, final Set<NodeId> asked) {
        Arguments.notNull(asked, "asked");
        final Map<NodeId, String> seen = new HashMap<>();
        for (final String line :
                Arguments.notNull(answer, "answer").lines().skip(1).toList()) {
            final int blank = line.indexOf(' ');
            if (line.equals(TOO_MANY)) {
                return Optional.empty();
            } else if (line.equals(SAME)) {
                asked.forEach(id -> seen.put(id, UP));
            } else if (blank > 0 && WORDS.contains(line.substring(0, blank))) {
                seen.put(NodeId.of(line.substring(blank + 1)), line.substring(0, blank));
            }
        }
        return Optional.of(seen);
    }
}
