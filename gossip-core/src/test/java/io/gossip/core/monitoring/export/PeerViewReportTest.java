package io.gossip.core.monitoring.export;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.spi.ModuleSupport;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class PeerViewReportTest {
    private static final Optional<NodeAddress> PAGE = Optional.of(NodeAddress.parse("[::1]:8080"));
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b <i>");
    private static final NodeId C = NodeId.of("c");
    private static final Map<NodeId, String> SEEN =
            new TreeMap<>(Map.of(A, PeerViewReport.UP, B, PeerViewReport.DOWN, C, PeerViewReport.SUSPECTED));

    private static String answer(final Map<NodeId, String> known, final int maxLength) {
        return PeerViewReport.answer(PAGE, SEEN, PeerViewReport.question(known.keySet()), maxLength);
    }

    @Test
    void shouldNameOnlyThoseThatAreNotUpWhereBothKnowTheSame() {
        final String answer = answer(SEEN, 100);
        assertEquals("[::1]:8080\nsame\ndown b <i>\nsuspected c\n", answer);
        assertEquals(PAGE, PeerViewReport.page(answer));
        assertEquals(Optional.of(SEEN), PeerViewReport.members(answer, SEEN.keySet()));
    }

    @Test
    void shouldNameAllWhereOneKnowsOthers() {
        final Map<NodeId, String> known = new TreeMap<>(Map.of(A, PeerViewReport.UP));
        final String answer = answer(known, 100);
        assertEquals("[::1]:8080\nup a\ndown b <i>\nsuspected c\n", answer);
        assertEquals(Optional.of(SEEN), PeerViewReport.members(answer, known.keySet()));
    }

    @Test
    void shouldStillTellItsPageWhereMembersAreTooMany() {
        final String answer = answer(SEEN, 38);
        assertEquals(answer(SEEN, 39), answer(SEEN, 100));
        assertEquals(PAGE, PeerViewReport.page(answer));
        assertEquals(Optional.empty(), PeerViewReport.members(answer, SEEN.keySet()));
    }

    @Test
    void shouldPassOverLinesOfLaterReleases() {
        final String answer = "\nsame\nzones 3\nwhatever\nleaving a\n\ndown c\n";
        assertEquals(Optional.empty(), PeerViewReport.page(answer));
        assertEquals(
                Optional.of(Map.of(A, PeerViewReport.UP, C, PeerViewReport.DOWN)),
                PeerViewReport.members(answer, Map.of(A, "", C, "").keySet()));
    }

    @Test
    void shouldRefuseWhatIsNoAnswer() {
        assertThrows(InvalidValueException.class, () -> PeerViewReport.page("javascript:alert(1)\n"));
        assertThrows(
                InvalidValueException.class, () -> PeerViewReport.members("\nup " + "x".repeat(10_000), SEEN.keySet()));
        final String[] parts = {"up ", "down ", "same", "\n", "\r", "\0", "a", " ", ":1", "\uD800", "too many", "[", "é"
        };
        final Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            final StringBuilder any = new StringBuilder();
            random.ints(random.nextInt(12), 0, parts.length).forEach(part -> any.append(parts[part]));
            assertDoesNotThrow(() -> {
                try {
                    PeerViewReport.page(any.toString());
                    PeerViewReport.members(any.toString(), SEEN.keySet());
                } catch (final InvalidValueException e) {
                    // The one error that readers expect.
                }
            });
        }
    }

    @Test
    void shouldNameTheNullArgument() {
        assertRefuses("view", () -> PeerViewReport.of(null));
        assertRefuses("view", () -> PeerViewReport.isMember(null, ModuleSupport.NONE, A));
        assertRefuses("known", () -> PeerViewReport.question(null));
        assertRefuses("page", () -> PeerViewReport.answer(null, SEEN, "", 100));
        assertRefuses("seen", () -> PeerViewReport.answer(PAGE, null, "", 100));
        assertRefuses("question", () -> PeerViewReport.answer(PAGE, SEEN, null, 100));
        assertRefuses("answer", () -> PeerViewReport.page(null));
        assertRefuses("answer", () -> PeerViewReport.members(null, SEEN.keySet()));
        assertRefuses("asked", () -> PeerViewReport.members("", null));
    }

    private static void assertRefuses(final String argument, final Executable call) {
        final String message = assertThrows(InvalidValueException.class, call).getMessage();
        assertTrue(message.contains(argument + "=null"), message);
    }
}
