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
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Reloads the key file at each start, and every ten seconds on a background thread. It compares contents rather than
 * modification times, because platforms replace secrets by swapping symbolic links. A missing, empty or invalid file leaves the keys
 * unchanged and causes a finding.
 */
final class KeyFileWatch implements KeySupply, Runnable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PLAIN_WARNING_NS = TimeUnit.DAYS.toNanos(1);

    final KeyFile file;
    private final NodeMemory memory;
    private final Executor threads;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private final AtomicReference<KeySet> next = new AtomicReference<>();
    /** Serialises the reads, so that older contents never replace newer ones. */
    private final Lock readLock = new ReentrantLock();
    /** The last valid contents, guarded by the lock. */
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

    /** Reads the file on the thread that starts the node, before the first poll of the run. */
    void onStart() {
        // A stop has cleared the findings, so the first poll must report them again.
        nextNs = Long.MIN_VALUE;
        // Opening a named pipe would block until its writer returns.
        if (file.isRegular() && tryLock()) {
            try {
                load();
            } finally {
                readLock.unlock();
            }
        }
    }

    /** Waits only briefly for a reload, which may have opened a pipe before that was replaced by a file. */
    private boolean tryLock() {
        try {
            return readLock.tryLock() || readLock.tryLock(1, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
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
        if (!isReading.compareAndSet(false, true)) {
            return;
        }
        try {
            threads.execute(this);
        } catch (final RuntimeException | Error e) {
            // No thread could be started, or the executor is shut down. The next interval tries again.
            isReading.set(false);
        }
    }

    private void report(final long nowNs) {
        final Finding found = problem;
        reported = found;
        if (found != null) {
            memory.openFindings().report(found, nowNs);
        } else if (nowNs - plainSinceNs > PLAIN_WARNING_NS) {
            memory.openFindings()
                    .report(
                            finding(
                                    "unencrypted packets have been accepted for more than a day",
                                    "remove plain from the key files when all nodes have a key"),
                            nowNs);
        } else {
            memory.openFindings().end(FindingCode.KEY_FILE);
        }
    }

    private static Finding finding(final String fact, final String remedy) {
        return new Finding(FindingCode.KEY_FILE, "", fact, remedy);
    }

    /** Reads the file on the background thread. */
    @Override
    public void run() {
        try {
            load();
        } finally {
            isReading.set(false);
        }
    }

    private void load() {
        readLock.lock();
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
                    "the key file is invalid, so the previous keys stay in use: " + e.getMessage(),
                    FindingCode.KEY_FILE.remedy());
        } finally {
            readLock.unlock();
        }
    }
}
