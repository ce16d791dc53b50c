package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.duties.vote.Reply.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoterListsTest {
    /** Voter {@code a} starts. Each reply has the form {@code VOTER:VERDICT:LIST}, and earlier releases send no list. */
    @ParameterizedTest
    @CsvSource({
        "abc, b:YES:abcd c:YES:abcd d:YES:abcd, ''",
        "abc, b:OTHER_VOTERS:abcde, b",
        "abc, b:STARTING:abcde, b",
        "abc, b:STARTING:abc c:OTHER_VOTERS:abcde, ''",
        "abc, b:YES:abc c:YES:abc d:OTHER_VOTERS:defg e:OTHER_VOTERS:defg f:OTHER_VOTERS:defg, ''",
        "abcde, b:YES:abcde c:YES:abcde d:OTHER_VOTERS:ade e:OTHER_VOTERS:ade, de",
        "abcde, b:YES: c:YES: d:OTHER_VOTERS: e:OTHER_VOTERS:, de",
        "abc, b:OTHER_TIME: c:OTHER_VOTERS:, ''",
        "abc, b:STARTING: c:STARTING:, ''",
        "a, b:OTHER_VOTERS:, b",
        // The list bcde lies between the two others.
        "abcde, b:OTHER_VOTERS:bcd c:YES:bcde d:YES:bcde e:YES:bcde, b",
        "abcde, b:OTHER_VOTERS:bcd c:YES:bcde d:YES:abcde e:YES:abcde, b",
        "abcde, b:STARTING:bcd c:YES:bcde d:YES:bcde e:YES:bcde, b",
        "abcde, b:STARTING:bcd c:YES:bcde d:YES:bcde e:YES:abcde, ''"
    })
    void shouldBeBlockedByTheConflictingListsThatRankAtLeastAsHigh(
            final String own, final String replies, final String blockers) {
        final VoterLists lists = new VoterLists(NodeId.of("a"), hashes(own));
        for (final String entry : replies.split(" ", -1)) {
            final String[] fields = entry.split(":", -1);
            final Reply reply = new Reply(Verdict.valueOf(fields[1]), 0, 0, Map.of(), 3, hashes(fields[2]));
            lists.onReply(NodeId.of(fields[0]), Reply.read(reply.toText()).orElseThrow());
        }
        assertEquals(
                blockers.chars().mapToObj(Character::toString).map(NodeId::of).toList(), lists.blockers());
    }

    private static List<Integer> hashes(final String names) {
        return names.chars()
                .mapToObj(Character::toString)
                .map(Ballot::shortHash)
                .toList();
    }
}
