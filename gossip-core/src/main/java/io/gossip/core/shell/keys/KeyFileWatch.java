package io.gossip.core.shell.keys;

import io.gossip.NodeCounter;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.seal.KeyFile;
import io.gossip.core.seal.KeyList;
import io.gossip.core.seal.KeySet;
import io.gossip.core.seal.KeySupply;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Has a key file read again and again, by a thread that may wait. What is in it counts, not when it was written: platforms exchange the
 * links on the way to it. One that is gone, empty or wrong changes nothing, and is a finding.
 */
final class KeyFileWatch implements KeySupply, Runnable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PLAIN_NS = TimeUnit.DAYS.toNanos(1);

    final KeyFile file;
    private final NodeMemory memory;
    private final Executor threads;
    private final AtomicBoolean isUnderWay = new AtomicBoolean();
    private final AtomicReference<KeySet> next = new AtomicReference<>();
    /** As read last. Of the reading thread. */
    private KeyList last;

    private volatile Finding problem;
    private Finding reported;
    private volatile boolean isPlain;
    private boolean hasBegun;
    private long nextNs;
    private long plainSinceNs;

    KeyFileWatch(final KeyFile file, final KeyList first, final NodeMemory memory, final Executor threads) {
        this.file = file;
        this.last = first;
        this.isPlain = first.isPlain();
        this.memory = memory;
        this.threads = threads;
    }

    @Override
    public KeySet nextOrNull(final long nowNs) {
        if (!hasBegun || !isPlain) {
            plainSinceNs = nowNs;
        }
        if (!Objects.equals(problem, reported)) {
            report(nowNs);
        }
        if (!hasBegun || nowNs >= nextNs) {
            hasBegun = true;
            nextNs = nowNs + INTERVAL_NS;
            report(nowNs);
            read();
        }
        return next.get() == null ? null : next.getAndSet(null);
    }

    private void read() {
        if (!isUnderWay.compareAndSet(false, true)) {
            return;
        }
        try {
            threads.execute(this);
        } catch (final RuntimeException | Error e) {
            // No thread to be had, a thread factory that fails, or closed: another time.
            isUnderWay.set(false);
        }
    }

    private void report(final long nowNs) {
        final Finding found = problem;
        reported = found;
        if (found != null) {
            memory.openFindings().report(found, nowNs);
        } else if (nowNs - plainSinceNs > PLAIN_NS) {
            memory.openFindings()
                    .report(
                            finding(
                                    "packets that are not sealed have been taken for more than a day",
                                    "remove plain from the key files when all nodes have a key"),
                            nowNs);
        } else {
            memory.openFindings().end(FindingCode.KEY_FILE);
        }
    }

    private static Finding finding(final String fact, final String remedy) {
        return new Finding(FindingCode.KEY_FILE, "", fact, remedy);
    }

    /** On a thread that may wait. */
    @Override
    public void run() {
        try {
            final KeyList listed = file.read();
            if (!listed.equals(last)) {
                next.set(KeySet.checked(listed));
                last = listed;
                isPlain = listed.isPlain();
            }
            final Optional<String> exposure = file.exposure();
            problem = exposure.isPresent() ? finding(exposure.get() + ", keyFile=" + file, file.remedy()) : null;
        } catch (final RuntimeException e) {
            memory.counters().increment(NodeCounter.KEY_FILES_REFUSED);
            problem = finding(
                    "the key file is wrong, and the keys are as before: " + e.getMessage(),
                    FindingCode.KEY_FILE.remedy());
        } finally {
            isUnderWay.set(false);
        }
    }
}
