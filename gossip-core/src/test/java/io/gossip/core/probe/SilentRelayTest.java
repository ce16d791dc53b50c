package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.membership.Evidence;
import io.gossip.core.membership.Member;
import org.junit.jupiter.api.Test;

/** A member was asked for help with a probe and sent nothing. A check of it shows whether that counts against this node's health. */
class SilentRelayTest extends FailureDetectorCase {
    private final Member helper = parts.member(2);

    @Test
    void shouldCountAgainstThisNodeWhenTheHelperAnswersItsCheck() {
        verifier.onRelaySilent(helper, 0);
        runUntil(0);
        assertEquals(0, parts.health.score(), "not known yet");
        answer(pingTo(helper));
        assertEquals(1, parts.health.score());
    }

    @Test
    void shouldNotCountAgainstThisNodeWhenOnlyTheHelperStaysSilent() {
        verifier.onRelaySilent(helper, 0);
        for (int ms = 0; ms <= 2_000; ms += 50) {
            runUntil(ms);
            answerAllBut(helper);
        }
        assertEquals(Evidence.SILENT, helper.suspicion().evidence());
        assertEquals(0, parts.health.score());
    }

    @Test
    void shouldCountAgainstThisNodeWhenNobodyAtAllAnswers() {
        verifier.onRelaySilent(helper, 0);
        runUntil(2_000);
        assertEquals(1, parts.health.score());
    }

    @Test
    void shouldNotCountAgainstThisNodeWhenAMemberAnswersThatOwedNoHelp() {
        verifier.onUnanswered(helper, 0);
        runUntil(0);
        answer(pingTo(helper));
        assertEquals(0, parts.health.score());
    }
}
