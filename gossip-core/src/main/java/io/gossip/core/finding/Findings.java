package io.gossip.core.finding;

import io.gossip.core.task.TimedTask;
import io.gossip.spi.annotation.Internal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The active problems of a node, which {@code health()}, the log and the command read. A finding is active until it is ended or
 * expires. Unknown peers can cause some findings, so only the latest {@value #MAX_PER_CODE} per code are kept. The protocol thread
 * writes the list, and any thread may call {@link #shown}.
 */
@SuppressWarnings("exports") // Other modules only read findings.
public final class Findings implements TimedTask {
    /** Enough to see a pattern. */
    static final int MAX_PER_CODE = 8;

    private final List<Entry> active = new ArrayList<>();
    private volatile List<Finding> shown = List.of();
    private volatile boolean isTcpOnly;

    /** Creates an empty list. */
    public Findings() {}

    /** An active finding with its expiry time. */
    private static final class Entry {
        private final Finding finding;
        private long untilNs;

        Entry(final Finding finding, final long untilNs) {
            this.finding = finding;
            this.untilNs = untilNs;
        }
    }

    /**
     * Selects the default remedies that suit the transport, for the findings that are reported from now on. Any thread may call it.
     *
     * @param isTcpOnly whether the transport uses no UDP
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    public void selectRemedies(final boolean isTcpOnly) {
        this.isTcpOnly = isTcpOnly;
    }

    /** {@return an immutable snapshot of the active findings, most severe first} The same object is returned until they change. */
    public List<Finding> shown() {
        return shown;
    }

    /** {@return whether a finding with this code is active} */
    public boolean has(final FindingCode code) {
        return active.stream().anyMatch(entry -> entry.finding.code() == code);
    }

    /** {@return whether a finding with this code and subject is active} */
    public boolean has(final FindingCode code, final String subject) {
        return indexOf(code, subject) >= 0;
    }

    /** Adds a finding, or updates and renews the one with the same code and subject. */
    public void report(final Finding finding, final long nowNs) {
        final long untilNs = nowNs + finding.code().lastsNs();
        final int known = indexOf(finding.code(), finding.subject());
        if (known >= 0 && active.get(known).finding.equals(finding)) {
            active.get(known).untilNs = untilNs;
            return;
        }
        if (known >= 0) {
            active.set(known, new Entry(finding, untilNs));
        } else {
            evictIfFull(finding.code());
            active.add(new Entry(finding, untilNs));
        }
        publish();
    }

    /** Reports a finding in place of the others with its code. */
    public void replace(final Finding finding, final long nowNs) {
        if (indexOf(finding.code(), finding.subject()) < 0) {
            active.removeIf(entry -> entry.finding.code() == finding.code());
        }
        report(finding, nowNs);
    }

    private void evictIfFull(final FindingCode code) {
        int count = 0;
        int oldest = -1;
        for (int i = 0; i < active.size(); i++) {
            if (active.get(i).finding.code() == code) {
                count++;
                oldest = oldest < 0 ? i : oldest;
            }
        }
        if (count == MAX_PER_CODE) {
            active.remove(oldest);
        }
    }

    /** Removes the finding with this code and subject, if there is one. */
    public void end(final FindingCode code, final String subject) {
        final int known = indexOf(code, subject);
        if (known >= 0) {
            active.remove(known);
            publish();
        }
    }

    /** Removes all findings with this code. */
    public void end(final FindingCode code) {
        // Avoid allocating the lambda in the common case of an empty list.
        if (!active.isEmpty() && active.removeIf(entry -> entry.finding.code() == code)) {
            publish();
        }
    }

    /** Removes all findings when the node stops. */
    public void clear() {
        active.clear();
        publish();
    }

    private int indexOf(final FindingCode code, final String subject) {
        for (int i = 0; i < active.size(); i++) {
            final Finding finding = active.get(i).finding;
            if (finding.code() == code && finding.subject().equals(subject)) {
                return i;
            }
        }
        return -1;
    }

    private void publish() {
        shown = active.stream()
                .map(entry -> forTransport(entry.finding))
                .sorted(Comparator.comparing(Finding::code))
                .toList();
    }

    private Finding forTransport(final Finding finding) {
        final FindingCode code = finding.code();
        return isTcpOnly && finding.remedy().equals(code.remedy())
                ? new Finding(code, finding.subject(), finding.fact(), code.remedyOverTcp())
                : finding;
    }

    @Override
    public long deadlineNs() {
        long earliest = NEVER;
        for (int i = 0; i < active.size(); i++) {
            earliest = Math.min(earliest, active.get(i).untilNs);
        }
        return earliest;
    }

    @Override
    public void run(final long nowNs) {
        if (!active.isEmpty() && active.removeIf(entry -> entry.untilNs <= nowNs)) {
            publish();
        }
    }
}
