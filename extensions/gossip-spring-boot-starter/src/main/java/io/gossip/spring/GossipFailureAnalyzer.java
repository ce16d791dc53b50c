package io.gossip.spring;

import io.gossip.GossipException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Says in a sentence why an application with a node does not start, in place of a page of frames. */
final class GossipFailureAnalyzer extends AbstractFailureAnalyzer<GossipException> {
    @Override
    protected FailureAnalysis analyze(final Throwable rootFailure, final GossipException cause) {
        return new FailureAnalysis(
                "gossip cannot start: " + cause.getMessage(),
                "Correct the setting that is named: a property, an environment variable, or what a GossiperCustomizer sets.",
                cause);
    }
}
