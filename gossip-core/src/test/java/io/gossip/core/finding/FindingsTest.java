package io.gossip.core.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.task.TimedTask;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FindingsTest {
    private static final long NOW = 1_000;

    private final Findings findings = new Findings();

    private static Finding finding(final FindingCode code, final String subject) {
        return new Finding(code, subject, "fact", "remedy");
    }

    @Test
    void shouldShowTheCauseBeforeWhatComesOfIt() {
        final Finding hidden = finding(FindingCode.HIDDEN, "x");
        final Finding inUse = finding(FindingCode.ID_IN_USE, "");
        findings.report(hidden, NOW);
        findings.report(inUse, NOW);

        assertEquals(List.of(inUse, hidden), findings.shown());
    }

    @Test
    void shouldNameUdpInNoRemedyWhenTheTransportIsTcpOnly() {
        findings.selectRemedies(true);
        for (final FindingCode code : FindingCode.values()) {
            findings.report(new Finding(code, "x", "fact"), NOW);
        }

        assertEquals(
                List.of(FindingCode.values()),
                findings.shown().stream().map(Finding::code).toList());
        findings.shown().forEach(finding -> assertFalse(finding.remedy().contains("UDP"), finding::toString));
    }

    @Test
    void shouldOfferTheTcpTransportWhenDatagramsAreLost() {
        findings.report(new Finding(FindingCode.DATAGRAMS_LOST, "x", "fact"), NOW);

        final String remedy = findings.shown().get(0).remedy();
        assertTrue(remedy.contains("the transport tcp"), remedy);
    }

    @Test
    void shouldKeepASpecificRemedyWhenTheTransportIsTcpOnly() {
        final Finding specific = finding(FindingCode.NOBODY_ANSWERS, "x");
        findings.selectRemedies(true);
        findings.report(specific, NOW);

        assertEquals(List.of(specific), findings.shown());
    }

    @Test
    void shouldShowTheSameListWhenNothingIsNew() {
        findings.report(finding(FindingCode.HIDDEN, "x"), NOW);
        final List<Finding> before = findings.shown();
        findings.report(finding(FindingCode.HIDDEN, "x"), NOW + 1);

        assertSame(before, findings.shown());
    }

    @Test
    void shouldReplaceTheFactAboutTheSameSubject() {
        findings.report(finding(FindingCode.HIDDEN, "x"), NOW);
        final Finding newer = new Finding(FindingCode.HIDDEN, "x", "another fact", "remedy");
        findings.report(newer, NOW);

        assertEquals(List.of(newer), findings.shown());
    }

    @Test
    void shouldDropWhatWasNotFoundAgainForAMinute() {
        final Finding found = finding(FindingCode.HIDDEN, "y");
        findings.report(finding(FindingCode.HIDDEN, "x"), NOW);
        findings.report(found, NOW + 1);
        final long endNs = NOW + TimeUnit.MINUTES.toNanos(1);
        assertEquals(endNs, findings.deadlineNs());
        findings.run(endNs);

        assertEquals(List.of(found), findings.shown());
    }

    @Test
    void shouldKeepEightOfAKindAndAllOthers() {
        final Finding inUse = finding(FindingCode.ID_IN_USE, "");
        final Finding oldest = finding(FindingCode.MEMBER_NOT_REACHED, "stranger-0");
        findings.report(inUse, NOW);
        for (int i = 0; i <= Findings.MAX_PER_CODE; i++) {
            findings.report(finding(FindingCode.MEMBER_NOT_REACHED, "stranger-" + i), NOW);
        }

        assertEquals(1 + Findings.MAX_PER_CODE, findings.shown().size());
        assertFalse(findings.shown().contains(oldest));
        assertTrue(findings.shown().contains(inUse));
    }

    @Test
    void shouldHaveNoDeadlineWhenAllHasEnded() {
        findings.report(finding(FindingCode.HIDDEN, "x"), NOW);
        findings.report(finding(FindingCode.HIDDEN, "y"), NOW);
        findings.end(FindingCode.HIDDEN, "x");
        findings.end(FindingCode.HIDDEN);

        assertEquals(List.of(), findings.shown());
        assertEquals(TimedTask.NEVER, findings.deadlineNs());
    }
}
