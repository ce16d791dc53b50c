package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.query.MemberRow;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembersCommandTest {
    @Test
    void shouldKeepTheReleasedNoteWhenOnlyTheReliableLaneReachesAMember() {
        final MemberRow member = new MemberRow(
                NodeId.of("a"),
                NodeStatus.UP,
                NodeStatus.UP,
                false,
                Optional.empty(),
                true,
                "1",
                0,
                0,
                0,
                "RELIABLE_ONLY",
                1);
        final String table = MembersCommand.overview(List.of(member), List.of(), Instant.EPOCH)
                .toString();
        assertTrue(table.contains("UP (no UDP)"), table);
    }
}
