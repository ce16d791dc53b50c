package io.gossip.spring;

import io.gossip.GossipException;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.ApplicationContextException;

/**
 * Reports a failure to configure or start the node with a short description. An exception from the application's own use of the node
 * keeps its stack trace.
 */
final class GossipFailureAnalyzer extends AbstractFailureAnalyzer<GossipException> {
    /** The classes that apply settings. */
    private static final List<String> CONFIGURERS = List.of(
            "io.gossip.GossiperBuilder",
            "io.gossip.spring.GossipAutoConfiguration",
            "io.gossip.spring.DutyAutoConfiguration",
            "io.gossip.spring.ServiceAutoConfiguration",
            "io.gossip.spring.ServiceLifecycle");

    @Override
    protected FailureAnalysis analyze(final Throwable rootFailure, final GossipException cause) {
        if (!isFromStart(rootFailure) && !isFromConfiguration(cause)) {
            return null;
        }
        return new FailureAnalysis(
                "gossip cannot start: " + cause.getMessage(),
                "Correct the setting named above in the properties, the environment or a" + " GossiperCustomizer.",
                cause);
    }

    /** A start can fail on the protocol thread, so the stack trace does not identify it. Spring's message names the bean. */
    private static boolean isFromStart(final Throwable failure) {
        return failure instanceof ApplicationContextException
                && String.valueOf(failure.getMessage()).contains("'" + GossipLifecycle.BEAN_NAME + "'");
    }

    /** Stops at the first frame of other code, because the starter also calls the application's customizers and listeners. */
    private static boolean isFromConfiguration(final GossipException failure) {
        return Stream.of(failure.getStackTrace())
                .map(StackTraceElement::getClassName)
                .takeWhile(name -> name.startsWith("io.gossip.") || name.startsWith("java."))
                .anyMatch(CONFIGURERS::contains);
    }
}
