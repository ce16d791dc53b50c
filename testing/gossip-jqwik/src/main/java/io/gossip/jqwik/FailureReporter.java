package io.gossip.jqwik;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints a failed test with its arguments, its seed and its stack trace, all of which Maven's summary omits. JUnit finds this listener on the
 * class path.
 *
 * <p>It is active only if the configuration parameter {@code test.reports} names the folder of the reports. Maven sets that for its own
 * launcher alone, so the intended failures inside a test of tests are not printed.
 */
public final class FailureReporter implements TestExecutionListener {
    private final PrintStream console;
    private final Map<TestIdentifier, String> published = new ConcurrentHashMap<>();
    private TestPlan plan;
    private String reports = "";

    /** Prints to the standard error of the process, because Maven redirects {@code System.err} to a file. */
    public FailureReporter() {
        this(new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset()));
    }

    FailureReporter(final PrintStream console) {
        this.console = console;
    }

    @Override
    public void testPlanExecutionStarted(final TestPlan started) {
        plan = started;
        reports = started.getConfigurationParameters().get("test.reports").orElse("");
    }

    /** Receives jqwik's statistics, and the seed and the shrunk sample of a failed property. */
    @Override
    public void reportingEntryPublished(final TestIdentifier test, final ReportEntry entry) {
        if (!reports.isEmpty()) {
            entry.getKeyValuePairs()
                    .forEach((key, value) -> published.merge(test, key + " = " + value + "\n", String::concat));
        }
    }

    @Override
    public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
        final String entries = published.getOrDefault(test, "");
        published.remove(test);
        if (!entries.isEmpty()) {
            System.out.print(entries);
        }
        if (!reports.isEmpty() && result.getStatus() == TestExecutionResult.Status.FAILED) {
            final StringWriter trace = new StringWriter();
            result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(trace)));
            console.println(
                    "FAILED " + name(test) + "\n" + entries + trace + "Its report and output are in " + reports);
        }
    }

    private String name(final TestIdentifier test) {
        return plan.getParent(test).map(parent -> name(parent) + " > ").orElse("") + test.getDisplayName();
    }
}
