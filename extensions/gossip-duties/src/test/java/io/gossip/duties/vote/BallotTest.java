package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.spi.duty.DutyPart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BallotTest {
    private static final DutyPart A = new DutyPart("a", 0);
    private static final DutyPart B = new DutyPart("b b", 0);
    private static final Ballot COMMON = new Ballot(
            Ballot.Kind.RENEW, 7, 3_000, List.of(1, 2, 3), restoring(5, 9_000, 1), Map.of(A, 20L, B, 10L), 0, 0);

    private static LockFields restoring(final long holdMs, final long reserveMs, final long serial) {
        return new LockFields(holdMs, reserveMs, serial, 0, LockFields.Mode.RESTORE);
    }

    @Test
    void shouldCarryTheReservationOfEachName() {
        final Ballot ballot = COMMON.withReservations(Map.of(B, restoring(0, 9_000, 4), A, restoring(5, 70, 1)));
        assertEquals(Optional.of(ballot), Ballot.read(ballot.toText()));
        assertEquals(Optional.of(COMMON), Ballot.read(COMMON.toText()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1:2:3", "1:2:3,1:2", "1:2:3,1:2:3,1:2:3", "1:2:3,1:?:3"})
    void shouldRejectReservationsThatDoNotMatchTheNames(final String word) {
        assertEquals(Optional.empty(), Ballot.read(COMMON.toText().replaceFirst("\n", " " + word + "\n")));
    }
}
