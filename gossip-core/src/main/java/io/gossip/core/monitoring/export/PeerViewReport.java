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
 * Encodes and decodes the query with which a status page obtains another member's view of the cluster.
 *
 * <p>The response is text. Its first line is the address of the member's status page, and each further line gives one member, as in
 * {@code down shop-1}. If both nodes know the same members, the line {@code same} replaces all that are up. Readers skip unknown
 * lines.
 */
public final class PeerViewReport {
    /** The name of the query. */
    public static final String QUESTION = "gossip.view";

    /** The state of a reachable member. */
    public static final String UP = "up";
    /** The state of a member that may have failed. */
    public static final String SUSPECTED = "suspected";
    /** The state of a member that has left, has failed or has never been contacted. */
    public static final String DOWN = "down";

    private static final Set<String> STATES = Set.of(UP, SUSPECTED, DOWN);
    private static final String SAME = "same";
    private static final String TOO_MANY = "too many";

    private PeerViewReport() {}

    /** Returns the state of each member, ordered by id. */
    public static Map<NodeId, String> of(final ClusterView view) {
        final Map<NodeId, String> seen = new TreeMap<>();
        Arguments.notNull(view, "view")
                .members()
                .forEach((id, member) -> seen.put(
                        id, member.suspected() ? SUSPECTED : member.status().countsAsUp() ? UP : DOWN));
        return Collections.unmodifiableMap(seen);
    }

    /** Returns whether an entry of a node's view is a member. An onlooker appears in its own view, but is not one. */
    public static boolean isMember(final ClusterView view, final ModuleSupport node, final NodeId id) {
        final boolean isSelf = Arguments.notNull(view, "view").self().equals(Arguments.notNull(id, "id"));
        return !Arguments.notNull(node, "node").isOnlooker() || !isSelf;
    }

    /** Encodes the query: the number and a hash of the known members, which must be ordered by id. */
    public static String question(final Set<NodeId> known) {
        long hash = 0;
        for (final NodeId id : Arguments.notNull(known, "known")) {
            hash = 31 * hash + id.hashCode();
        }
        return known.size() + " " + Long.toHexString(hash);
    }

    /**
     * Encodes the response.
     *
     * @param page the address of this member's status page, if any
     * @param seen the state of each member, ordered by id
     * @param question the received query
     * @param maxLength the maximum length of the response in bytes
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
        seen.forEach((id, state) -> {
            if (!isSame || !state.equals(UP)) {
                whole.append(state).append(' ').append(id).append('\n');
            }
        });
        final String answer = whole.toString();
        return answer.getBytes(StandardCharsets.UTF_8).length <= maxLength ? answer : first + TOO_MANY;
    }

    /**
     * Decodes the address of the responder's status page, if it has one.
     *
     * @throws io.gossip.InvalidValueException if the response is malformed
     */
    public static Optional<NodeAddress> page(final String answer) {
        final String address =
                Arguments.notNull(answer, "answer").lines().findFirst().orElse("");
        return address.isEmpty() ? Optional.empty() : Optional.of(NodeAddress.parse(address));
    }

    /**
     * Decodes the member states.
     *
     * @param asked the members from which the query was built
     * @return the states in no particular order, or empty if they did not fit into the response
     * @throws io.gossip.InvalidValueException if the response is malformed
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
            } else if (blank > 0 && STATES.contains(line.substring(0, blank))) {
                seen.put(NodeId.of(line.substring(blank + 1)), line.substring(0, blank));
            }
        }
        return Optional.of(seen);
    }
}
