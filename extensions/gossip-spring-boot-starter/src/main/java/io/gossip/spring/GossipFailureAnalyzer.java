package io.gossip.spring;

import io.gossip.GossipException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports a failed start with a short description instead of a stack trace. */
final class GossipFailureAnalyzer extends AbstractFailureAnalyzer<GossipException> {
    @Override
    protected FailureAnalysis analyze(final Throwable rootFailure, final GossipException cause) {
        return new FailureAnalysis(
                "gossip cannot start: " + cause.getMessage(),
                "Correct the setting named above in the properties, the environment or a" + " GossiperCustomizer.",
                cause);
    }
}
