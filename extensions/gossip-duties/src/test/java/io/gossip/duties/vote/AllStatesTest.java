package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.vote.SmallModel.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two never have one part at once, whatever the network and the voters' restarts do; and each rule is needed for that. */
@Tag("long")
class AllStatesTest {
    @Test
    void shouldHaveNoStateInWhichTwoHoldOnePart() {
        final SmallModel model = new SmallModel(Rule.NONE);
        assertEquals(false, model.findsTwoHolders(), model::toString);
        assertTrue(model.states() > 50_000, () -> "states=" + model.states());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldFindTwoHoldersWithoutAnyOneRule(final Rule rule) {
        final SmallModel model = new SmallModel(rule);
        assertTrue(model.findsTwoHolders(), () -> "states=" + model.states());
    }
}
