package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CheckTableTest {
    private final Parts parts = new Parts().withMembers(3);
    private final CheckTable checks =
            new CheckTable(Cluster.intervals(), new CheckPinger(parts.probeParts(), parts.random));

    private MemberCheck sweepInVain(final Member member) {
        final MemberCheck check = checks.start(member, true, 0);
        checks.finish(check);
        checks.removeObsolete(parts.table);
        return check;
    }

    @Test
    void shouldKeepOnlyTheFirstAndTheLatestFinishedCheckOfASuspect() {
        final Member suspect = parts.member(1);
        parts.membership.suspect(suspect, 0);

        final MemberCheck first = sweepInVain(suspect);
        sweepInVain(suspect);
        final MemberCheck latest = sweepInVain(suspect);

        assertEquals(
                List.of(first, latest),
                IntStream.range(0, checks.size()).mapToObj(checks::get).toList());
    }
}
