package io.gossip.docs;

import io.gossip.NodeStatus;
import io.gossip.StateEvent;
import io.gossip.core.view.SelfStateMachine;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The states of a node, drawn: {@code docs/states.svg}. */
final class StatePicture {
    private static final int MARGIN = 20;
    private static final int TOP = 60;
    private static final int HEIGHT = 40;
    private static final int BOTTOM = 170;

    /** The way of each arrow, and what it says. */
    private static final Map<String, String> ARROWS = new TreeMap<>(Map.of(
            "NOT_IN_QUORUM UP", arrow("M190 80 H355", 272, 72, "quorum reached"),
            "UP SUSPECT_NOT_IN_QUORUM", arrow("M455 73 H625", 540, 65, "quorum lost"),
            "SUSPECT_NOT_IN_QUORUM UP", arrow("M630 88 H460", 540, 106, "quorum regained"),
            "SUSPECT_NOT_IN_QUORUM NOT_IN_QUORUM",
                    arrow("M740 60 V28 H105 V55", 420, 20, "still no quorum after quorumTimeout (1 minute)"),
            "NOT_IN_QUORUM DOWN", arrow("M150 100 L350 180", 0, 0, ""),
            "UP DOWN", arrow("M405 100 V165", 432, 140, "stops"),
            "SUSPECT_NOT_IN_QUORUM DOWN", arrow("M660 100 L460 180", 0, 0, "")));

    private StatePicture() {}

    private static String arrow(final String way, final int x, final int y, final String words) {
        return "<path d=\"" + way + "\" marker-end=\"url(#head)\"/>\n" + (words.isEmpty() ? "" : text(x, y, words));
    }

    private static String text(final int x, final int y, final String words) {
        return "<text x=\"" + x + "\" y=\"" + y + "\">" + words + "</text>\n";
    }

    private static String box(final NodeStatus status, final int x, final int y, final int width) {
        return "<rect x=\"" + x + "\" y=\"" + y + "\" width=\"" + width + "\" height=\"" + HEIGHT + "\" rx=\"6\"/>\n"
                + text(x + width / 2, y + HEIGHT / 2 + 5, "<tspan font-weight=\"bold\">" + status + "</tspan>");
    }

    /** {@return the picture}, which has an arrow for each way that the state machine has */
    static String svg() {
        if (!ARROWS.keySet().equals(ways())) {
            throw new AssertionError("draws " + ARROWS.keySet() + ", the state machine has " + ways());
        }
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 870 225" font-family="sans-serif" font-size="13" text-anchor="middle">
                <title>States of a node</title>
                <defs><marker id="head" viewBox="0 0 10 10" refX="5" refY="5" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0 L10 5 L0 10 z" fill="#57606a" stroke="none"/></marker></defs>
                <rect width="870" height="225" fill="#ffffff"/>
                <g fill="none" stroke="#57606a" stroke-width="1.5">
                """
                + String.join("", ARROWS.values()).replace("<text", "<text stroke=\"none\" fill=\"#1f2328\"")
                + "<path d=\"M60 150 V105\" marker-end=\"url(#head)\"/>\n"
                + "</g>\n<g fill=\"#1f2328\">\n" + text(60, 166, "starts") + "</g>\n"
                + "<g fill=\"#ddf4ff\" stroke=\"#0969da\">\n"
                + (box(NodeStatus.NOT_IN_QUORUM, MARGIN, TOP, 170)
                                + box(NodeStatus.UP, 360, TOP, 90)
                                + box(NodeStatus.SUSPECT_NOT_IN_QUORUM, 630, TOP, 220)
                                + box(NodeStatus.DOWN, 360, BOTTOM, 90))
                        .replace("<text", "<text stroke=\"none\" fill=\"#1f2328\"")
                + "</g>\n</svg>\n";
    }

    private static Set<String> ways() {
        final Set<String> ways = new TreeSet<>();
        for (final NodeStatus from :
                Set.of(NodeStatus.NOT_IN_QUORUM, NodeStatus.UP, NodeStatus.SUSPECT_NOT_IN_QUORUM, NodeStatus.DOWN)) {
            for (final StateEvent event : StateEvent.values()) {
                for (final boolean inQuorum : new boolean[] {true, false}) {
                    final NodeStatus to = SelfStateMachine.next(from, event, inQuorum);
                    if (to != from) {
                        ways.add(from + " " + to);
                    }
                }
            }
        }
        return ways;
    }
}
